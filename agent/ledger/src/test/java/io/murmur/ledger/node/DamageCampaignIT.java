package io.murmur.ledger.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import io.murmur.ledger.node.DamageTrial.Fault;
import io.murmur.ledger.node.DamageTrial.InFile;
import io.murmur.ledger.node.DamageTrial.Incident;
import io.murmur.ledger.node.DamageTrial.Outcome;
import io.murmur.ledger.raft.ReplicaDamage;
import io.murmur.ledger.raft.ReplicaDamage.Target;
import io.murmur.protocol.testing.Campaign;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Seeded damage to one replica of three while another lags. The seed of a case also selects its kind. */
@Tag("slow")
class DamageCampaignIT {
    private static final List<Fault> FAULTS = faults();

    @Test
    @Timeout(300)
    void noAcknowledgedWriteIsLost(@TempDir Path folder) {
        run(folder, 0, 20);
    }

    /** {@code -Ddamage.seed=N -Ddamage.cases=1} repeats one case, and {@code -Ddamage.kind=OLD_COPY} runs one kind. */
    @Test
    @Tag("campaign")
    @Timeout(3600)
    void noAcknowledgedWriteIsLostInAnyKindOfCase(@TempDir Path folder) {
        run(folder, Integer.getInteger("damage.seed", 0), Integer.getInteger("damage.cases", Campaign.runs(1_000)));
    }

    /** Returns every kind. The first twenty have each incident, each damage and the deletion of each file. */
    private static List<Fault> faults() {
        List<Fault> faults = new ArrayList<>(List.of(Incident.values()));
        for (Target target : Target.values()) {
            faults.add(new InFile(ReplicaDamage.DELETION, target));
        }
        for (Target target : Target.values()) {
            for (ReplicaDamage damage : ReplicaDamage.values()) {
                if (target.isOneFile() && damage != ReplicaDamage.DELETION) {
                    faults.add(new InFile(damage, target));
                }
            }
        }
        // Each incident has many forms.
        faults.addAll(List.of(Incident.values()));
        String kind = System.getProperty("damage.kind", "");
        return faults.stream().filter(fault -> fault.toString().contains(kind)).toList();
    }

    /** Repeats a case once if it found nothing to damage. Both runs must keep every write. */
    private static Outcome runCase(Path folder, Fault fault, int seed) throws IOException {
        Outcome outcome = new DamageTrial(folder, fault, seed).run();
        if (outcome == Outcome.UNDAMAGED) {
            outcome = new DamageTrial(folder, fault, seed).run();
        }
        assertNotEquals(Outcome.UNDAMAGED, outcome);
        return outcome;
    }

    private static void run(Path folder, int firstSeed, int cases) {
        Map<String, Map<Outcome, Integer>> counts = new ConcurrentSkipListMap<>();
        Queue<String> failures = new ConcurrentLinkedQueue<>();
        // A case mostly waits for timeouts, but too many at once keep each other from electing a leader.
        int threads =
                Integer.getInteger("damage.threads", 2 * Runtime.getRuntime().availableProcessors());
        try (ExecutorService together = Executors.newFixedThreadPool(threads)) {
            for (int i = 0; i < cases; i++) {
                int seed = firstSeed + i;
                Fault fault = FAULTS.get(seed % FAULTS.size());
                together.execute(() -> {
                    try {
                        Outcome outcome = runCase(folder.resolve("case" + seed), fault, seed);
                        for (String row : List.of(fault.toString(), "total")) {
                            counts.computeIfAbsent(row, _ -> new ConcurrentSkipListMap<>())
                                    .merge(outcome, 1, Integer::sum);
                        }
                    } catch (IOException | RuntimeException | Error e) {
                        failures.add("seed " + seed + ", " + fault + ": " + e);
                    }
                });
            }
        }
        counts.forEach((fault, outcomes) -> System.out.println(fault + ": " + outcomes));
        System.out.println(cases + " cases, " + failures.size() + " failed");
        assertEquals("", String.join("\n", failures));
    }
}
