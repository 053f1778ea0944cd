package io.murmur.ledger.node;

import static io.murmur.ledger.node.LedgerCluster.failure;
import static io.murmur.ledger.node.LedgerCluster.text;
import static java.util.Objects.requireNonNull;
import static java.util.function.Predicate.not;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.murmur.ledger.api.Ledger;
import io.murmur.ledger.api.LedgerException;
import io.murmur.ledger.api.LedgerIdentity;
import io.murmur.ledger.api.LedgerSettings;
import io.murmur.ledger.api.LedgerStatus;
import io.murmur.ledger.api.LedgerStep;
import io.murmur.ledger.link.PeerLinks;
import io.murmur.ledger.link.PeerReply;
import io.murmur.ledger.link.PeerRequest;
import io.murmur.ledger.link.SwarmTls;
import io.murmur.ledger.link.Witness;
import io.murmur.ledger.state.CommandBatch;
import io.murmur.ledger.state.ShardCommand;
import io.murmur.protocol.testing.TcpRelay;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Reads bypass the log, and a leader that has been replaced serves none. */
@Timeout(180)
class LedgerReadsIT {
    private static final List<String> NAMES = List.of("a", "b", "c");

    private static final LedgerSettings.Pacing FAST = electingAfter(Duration.ofMillis(500));
    private static final LedgerSettings.Pacing SLOW = electingAfter(Duration.ofHours(1));

    private final List<String> slow = new ArrayList<>();
    private final AtomicLong highest = new AtomicLong();
    private final AtomicLong staleResponses = new AtomicLong();

    @TempDir
    private Path folder = Path.of("");

    private record Replaced(LedgerCluster cluster, String name, Ledger deposed, List<String> others) {}

    private static LedgerSettings.Pacing electingAfter(Duration timeout) {
        return new LedgerSettings.Pacing(timeout, Duration.ofSeconds(30), Duration.ofHours(2), 1000);
    }

    private static LedgerStatus.OfShard shard(LedgerCluster cluster, String name) {
        return cluster.status(name).shards().getFirst();
    }

    private static String leader(LedgerCluster cluster, List<String> names) {
        List<String> found = new ArrayList<>();
        cluster.await("one leads", () -> {
            names.stream()
                    .filter(name -> shard(cluster, name).part() == LedgerStatus.Part.LEADER)
                    .forEach(found::add);
            return !found.isEmpty();
        });
        return found.getFirst();
    }

    private static List<String> except(String name) {
        return NAMES.stream().filter(other -> !other.equals(name)).toList();
    }

    @Test
    void readsAddNoEntriesEvenWithoutOneFollower() throws IOException {
        try (LedgerCluster cluster = new LedgerCluster(folder, 1, "a", "b", "c")) {
            cluster.pacing = FAST;
            cluster.start("a", "b", "c");
            cluster.at("a").put("k", text("1")).join();
            String leader = leader(cluster, NAMES);
            awaitReadsWithoutEntries(cluster, leader, except(leader).getFirst());
            cluster.stop(except(leader).getFirst());
            awaitReadsWithoutEntries(cluster, leader, except(leader).getLast());
        }
    }

    /** The first reads may find no connection to a follower, and go through the log. */
    private static void awaitReadsWithoutEntries(LedgerCluster cluster, String leader, String follower) {
        cluster.await("reads add no entry", () -> {
            long before = shard(cluster, leader).commitIndex();
            for (Ledger ledger : List.of(cluster.at(leader), cluster.at(follower))) {
                assertEquals(text("1"), ledger.get("k").join().value());
                assertEquals(1, ledger.list("", "", 10).join().values().size());
                assertEquals(List.of(), ledger.lock("l").join().holders());
                assertEquals(List.of(), ledger.sessions().join());
            }
            return shard(cluster, leader).commitIndex() == before;
        });
    }

    /** No response may be below one that arrived before its request was sent. */
    @Test
    @Tag("slow")
    void aCounterNeverGoesBackWhileLeadersStopAndMembersAreReplaced() throws IOException {
        try (LedgerCluster cluster = new LedgerCluster(folder, 1, "a", "b", "c")) {
            cluster.pacing = new LedgerSettings.Pacing(
                    Duration.ofSeconds(1), Duration.ofSeconds(30), Duration.ofSeconds(3), 1000);
            List<String> all = List.of("a", "b", "c", "d");
            cluster.start("a", "b", "c", "d");
            LedgerCluster.count(cluster.at("a"), 1);
            all.forEach(name -> keepCounting(cluster.at(name)));
            for (int round = 0; round < 2; round++) {
                awaitResponses(cluster);
                String stopped = leader(cluster, all);
                cluster.stop(stopped);
                List<String> rest = all.stream().filter(not(stopped::equals)).toList();
                cluster.await(
                        "it is replaced",
                        () -> shard(cluster, leader(cluster, rest)).members().equals(rest));
                cluster.start(stopped);
                keepCounting(cluster.at(stopped));
            }
            awaitResponses(cluster);
        }
        assertEquals(0, staleResponses.get());
    }

    /** Adds and reads until the agent stops. */
    private void keepCounting(Ledger ledger) {
        repeat(ledger, new LedgerStep.Add("n", 1));
        repeat(ledger, new LedgerStep.Get("n"));
    }

    private void repeat(Ledger ledger, LedgerStep step) {
        long floor = highest.get();
        var _ = ledger.transact(List.of(step)).thenAccept(result -> {
            long value = Long.parseLong(result.last().value().text());
            highest.accumulateAndGet(value, Math::max);
            staleResponses.addAndGet(value < floor ? 1 : 0);
            // Without a pause, every read would share its batch with an addition, and go through the log.
            CompletableFuture.delayedExecutor(step instanceof LedgerStep.Add ? 50 : 1, TimeUnit.MILLISECONDS)
                    .execute(() -> repeat(ledger, step));
        });
    }

    private void awaitResponses(LedgerCluster cluster) {
        long goal = highest.get() + 30;
        cluster.await("the counter advances", () -> highest.get() >= goal);
    }

    @Test
    @Tag("thorough")
    void aDeposedLeaderThatReachesTheOthersReturnsTheNewValue() throws IOException {
        replaceLeaderUnnoticed(
                it -> assertEquals(text("new"), it.deposed.get("k").join().value()));
    }

    @Test
    @Tag("thorough")
    void aDeposedLeaderThatReachesNobodyReturnsNothing() throws IOException {
        replaceLeaderUnnoticed(it -> {
            it.cluster.stop(it.others.toArray(String[]::new));
            Ledger hurried = it.deposed.within(Duration.ofSeconds(1));
            assertEquals(LedgerException.Reason.UNAVAILABLE, failure(hurried.get("k")));
        });
    }

    @Test
    @Tag("thorough")
    void aDeposedLeaderServesOnlyAReadThatAFollowerSentInItsTerm() throws IOException {
        replaceLeaderUnnoticed(it -> {
            String follower = it.cluster.peer(it.others.getFirst()).id();
            long term = shard(it.cluster, it.name).term();
            it.cluster.stop(it.others.toArray(String[]::new));
            try (PeerLinks links =
                    new PeerLinks(new SwarmTls(() -> List.of(LedgerCluster.SECRET), LedgerIdentity.NONE).forClient())) {
                it.cluster.await("a delayed read needs no round", () -> serves(it, links, new Witness(follower, term)));
                assertFalse(serves(it, links, new Witness(follower, term + 1)));
            }
        });
    }

    private static boolean serves(Replaced it, PeerLinks links, Witness witness) {
        ShardCommand get = new ShardCommand.Run(List.of(new LedgerStep.Get("k")));
        PeerRequest request = new PeerRequest(
                it.cluster.peer(it.name).id(),
                it.cluster.status(it.name).ledger(),
                0,
                new PeerRequest.Submit(new CommandBatch(1, 1, List.of(get), List.of())));
        return links.send("127.0.0.1:" + it.cluster.port(it.name), request, Optional.of(witness), Duration.ofSeconds(2))
                .handle((reply, _) -> reply instanceof PeerReply.Answered)
                .join();
    }

    /**
     * Lets a leader miss an election and a write, as if it had paused. Its next heartbeat is half an hour away, and
     * nobody can connect to it, so it still believes that it leads when the test reads.
     */
    private void replaceLeaderUnnoticed(Consumer<Replaced> test) throws IOException {
        try (LedgerCluster cluster = new LedgerCluster(folder, 1, "a", "b", "c");
                TcpRelay toA = new TcpRelay(cluster.port("a"));
                TcpRelay toB = new TcpRelay(cluster.port("b"));
                TcpRelay toC = new TcpRelay(cluster.port("c"))) {
            Map<String, TcpRelay> relays = Map.of("a", toA, "b", toB, "c", toC);
            relays.forEach((name, relay) -> cluster.advertisedPorts.put(name, relay.port()));
            cluster.pacing = FAST;
            cluster.start("a", "b", "c");
            cluster.at("a").put("k", text("old")).join();
            String deposed = electSlowLeader(cluster);
            assertEquals(text("old"), cluster.at(deposed).get("k").join().value());
            requireNonNull(relays.get(deposed)).setSilent(true);
            // A restarted member votes only once it has caught up, so the leader has nothing left to send it.
            List<String> others = except(deposed);
            restart(cluster, others.stream().filter(slow::contains).findAny().orElseThrow(), FAST);
            cluster.at(leader(cluster, others)).put("k", text("new")).join();
            assertEquals(LedgerStatus.Part.LEADER, shard(cluster, deposed).part());
            test.accept(new Replaced(cluster, deposed, cluster.at(deposed), others));
        }
    }

    /** Makes two members slow. They never start an election, but a leader that stops hands over to one of them. */
    private String electSlowLeader(LedgerCluster cluster) throws IOException {
        String fast = leader(cluster, NAMES);
        for (String name : except(fast)) {
            slow.add(name);
            restart(cluster, name, SLOW);
            awaitHealthy(cluster);
        }
        while (leader(cluster, NAMES).equals(fast)) {
            restart(cluster, fast, FAST);
        }
        String leader = leader(cluster, slow);
        cluster.at(leader).put("other", text("")).join();
        long committed = shard(cluster, leader).commitIndex();
        // Without heartbeats, only a write makes it reconnect to a member.
        cluster.await("all follow it", () -> {
            cluster.at(leader).put("other", text("")).join();
            return NAMES.stream().allMatch(name -> shard(cluster, name).appliedIndex() >= committed);
        });
        return leader;
    }

    private static void awaitHealthy(LedgerCluster cluster) {
        cluster.await("all have caught up", () -> cluster.inspect("a").isEmpty());
    }

    private static void restart(LedgerCluster cluster, String name, LedgerSettings.Pacing pacing) throws IOException {
        cluster.stop(name);
        cluster.pacing = pacing;
        cluster.start(name);
        cluster.at(name);
    }
}
