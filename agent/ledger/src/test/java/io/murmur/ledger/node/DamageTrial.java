package io.murmur.ledger.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.ledger.api.LedgerEvent;
import io.murmur.ledger.api.LedgerSettings;
import io.murmur.ledger.api.LedgerStatus;
import io.murmur.ledger.api.LedgerTrouble;
import io.murmur.ledger.raft.ReplicaDamage;
import io.murmur.ledger.raft.ReplicaDamage.Target;
import io.murmur.protocol.wire.Bytes;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.TreeMap;
import org.apache.ratis.util.FileUtils;

/**
 * One seeded case of damage. Of three replicas, one is down while the other two acknowledge writes. One of those two is
 * damaged, and starts together with the one that lags. The intact one returns only after they have had time to elect.
 */
final class DamageTrial {
    private static final Duration ELECTION_TIMEOUT = Duration.ofMillis(300);

    enum Outcome {
        /** The replica lost acknowledged entries, reported it, and recovered them. */
        HEALED_BY_PEERS,
        /** The replica only had to catch up. */
        HEALED_LOCALLY,
        /** The agent refused to start, and named its directory. */
        REPORTED,
        /** The replica lacked the file, as one that stops at the start of a term can lack an open segment. */
        UNDAMAGED
    }

    /** The kinds of case. */
    sealed interface Fault {}

    record InFile(ReplicaDamage damage, Target target) implements Fault {
        @Override
        public String toString() {
            return damage + " " + target;
        }
    }

    enum Incident implements Fault {
        TORN_WRITE,
        INTERRUPTED_INSTALL,
        OLD_COPY
    }

    private final Path folder;
    private final Fault fault;
    private final Random random;
    private final LedgerCluster cluster;
    private final Map<String, Bytes> acknowledged = new TreeMap<>();
    private final List<String> names = new ArrayList<>(List.of("a", "b", "c"));
    private final boolean snapshots;

    DamageTrial(Path folder, Fault fault, long seed) {
        this.folder = folder;
        this.fault = fault;
        this.random = new Random(new SplittableRandom(seed).nextLong());
        this.snapshots = hits(Target.SNAPSHOT)
                || fault == Incident.INTERRUPTED_INSTALL
                || (!hits(Target.CLOSED_SEGMENT) && random.nextBoolean());
        this.cluster = new LedgerCluster(folder, 1, "a", "b", "c");
        cluster.pacing = new LedgerSettings.Pacing(
                ELECTION_TIMEOUT, Duration.ofSeconds(60), Duration.ofMinutes(5), snapshots ? 12 : 10_000);
        names.forEach(name -> cluster.secrets.put(name, List.of()));
    }

    Outcome run() throws IOException {
        try (cluster) {
            cluster.start("a", "b", "c");
            write("a", 2);
            chooseRoles();
            String lagging = names.get(0);
            String intact = names.get(1);
            String damaged = names.get(2);
            if (fault == Incident.OLD_COPY) {
                cluster.stop(damaged);
                ReplicaDamage.copy(folder.resolve(damaged), folder.resolve("copy"));
                cluster.start(damaged);
            }
            cluster.stop(lagging);
            writeHistory(intact, damaged);
            return damageAndRestart(lagging, intact, damaged);
        } finally {
            FileUtils.deleteFully(folder);
        }
    }

    /** If the leader is the one that lags, a new term starts, and with it a new segment. */
    private void chooseRoles() {
        Collections.shuffle(names, random);
        cluster.await(
                "all have the first keys",
                () -> names.stream().allMatch(name -> shard(name).keys() == 2));
        if (hits(Target.CLOSED_SEGMENT) || random.nextBoolean()) {
            cluster.await("a leader", () -> {
                Collections.rotate(names, 1);
                return shard(names.getFirst()).part() == LedgerStatus.Part.LEADER;
            });
        }
    }

    private void writeHistory(String intact, String damaged) {
        write(intact, random.nextInt(12, 18));
        if (snapshots) {
            cluster.await(
                    "snapshots",
                    () -> shard(intact).snapshotBytes() > 0 && shard(damaged).snapshotBytes() > 0);
            write(intact, random.nextInt(3));
        }
    }

    private Outcome damageAndRestart(String lagging, String intact, String damaged) throws IOException {
        // An old copy can only be caught while a peer that saw more is reachable.
        boolean intactStops = fault != Incident.OLD_COPY && (fault instanceof Incident || random.nextInt(5) > 0);
        cluster.stop(intactStops ? new String[] {intact, damaged} : new String[] {damaged});
        boolean inflicted = inflict(lagging, intact, damaged);

        Optional<String> refusal = tryStart(damaged);
        cluster.start(lagging);
        if (intactStops) {
            // This returns early if the two elect a leader.
            cluster.at(lagging)
                    .within(ELECTION_TIMEOUT.multipliedBy(6))
                    .get("key0")
                    .handle((_, _) -> true)
                    .join();
            cluster.start(intact);
        }
        Map<String, Bytes> found = new TreeMap<>();
        cluster.at(intact).list("", "", 100).join().values().forEach(value -> found.put(value.key(), value.value()));
        assertEquals(
                acknowledged.keySet(),
                found.keySet(),
                () -> "acknowledged writes are lost; " + names + " "
                        + cluster.events.stream()
                                .filter(event -> !(event instanceof LedgerEvent.Rooted))
                                .toList());
        assertTrue(acknowledged.equals(found), "acknowledged values have changed");
        if (refusal.isPresent()) {
            assertTrue(hits(Target.MEMBER_FILE) || hits(Target.SHARD_FOLDER), refusal.get());
            assertTrue(refusal.get().contains(folder.resolve(damaged).toString()), refusal.get());
            return Outcome.REPORTED;
        }
        cluster.await("all replicas are whole", () -> names.stream().allMatch(this::isWhole));
        if (!inflicted) {
            return Outcome.UNDAMAGED;
        }
        return cluster.seen(LedgerEvent.Healed.class).isEmpty() ? Outcome.HEALED_LOCALLY : Outcome.HEALED_BY_PEERS;
    }

    private boolean inflict(String lagging, String intact, String damaged) throws IOException {
        Path directory = folder.resolve(damaged);
        switch (fault) {
            case InFile(ReplicaDamage damage, Target target) -> {
                return damage.apply(directory, target, random);
            }
            case Incident.TORN_WRITE -> ReplicaDamage.tearWrite(directory, random);
            case Incident.OLD_COPY -> ReplicaDamage.copy(folder.resolve("copy"), directory);
            case Incident.INTERRUPTED_INSTALL ->
                ReplicaDamage.interruptInstall(folder.resolve(lagging), folder.resolve(intact), random);
        }
        return true;
    }

    private Optional<String> tryStart(String name) {
        try {
            cluster.start(name);
            return Optional.empty();
        } catch (IOException e) {
            return Optional.of(String.valueOf(e.getMessage()));
        }
    }

    private boolean isWhole(String name) {
        return shard(name).keys() == acknowledged.size()
                && cluster.status(name).troubles().stream()
                        .noneMatch(trouble -> trouble.cause() == LedgerTrouble.Cause.STORAGE);
    }

    private void write(String at, int count) {
        for (int i = 0; i < count; i++) {
            String key = "key" + acknowledged.size();
            byte[] value = new byte[random.nextInt(random.nextBoolean() ? 50 : 3000)];
            random.nextBytes(value);
            cluster.at(at).put(key, Bytes.of(value)).join();
            acknowledged.put(key, Bytes.of(value));
        }
    }

    private LedgerStatus.OfShard shard(String name) {
        return cluster.at(name).status().shards().getFirst();
    }

    private boolean hits(Target target) {
        return fault instanceof InFile damage && damage.target() == target;
    }
}
