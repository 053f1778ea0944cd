package io.murmur.ledger.node;

import static io.murmur.ledger.node.LedgerCluster.count;
import static io.murmur.ledger.node.LedgerCluster.text;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

import io.murmur.ledger.api.LedgerMachine;
import io.murmur.ledger.api.LedgerStep;
import io.murmur.ledger.api.PartitionRecords;
import io.murmur.protocol.wire.Bytes;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A state machine that hangs stalls its shard, but not the agent's status reports. */
@Timeout(180)
@Tag("slow")
class HangingMachineIT {
    private record Waiting(String name, CompletableFuture<Bytes> answer) implements LedgerMachine {
        @Override
        public Bytes apply(Bytes command, PartitionRecords records) {
            return answer.join();
        }
    }

    @Test
    void everyReplicaReportsAHangingMachineUntilItReturns(@TempDir Path folder) throws IOException {
        CompletableFuture<Bytes> answer = new CompletableFuture<>();
        List<String> names = List.of("a", "b");
        try (LedgerCluster cluster = new LedgerCluster(folder, 1, "a", "b")) {
            cluster.machine = new Waiting("waiting", answer);
            cluster.start("a", "b");
            names.forEach(name -> count(cluster.at(name), 1));

            var call = cluster.at("a").transact(List.of(new LedgerStep.Call("waiting", "p", Bytes.NONE)));
            try {
                assertTimeoutPreemptively(
                        Duration.ofSeconds(30),
                        () -> names.forEach(
                                name -> cluster.await("the report", () -> cluster.reports(name, "may hang"))));
            } finally {
                answer.complete(text("at last"));
            }

            assertEquals(text("at last"), call.join().last().value());
            names.forEach(name -> cluster.await("the end", () -> !cluster.reports(name, "may hang")));
        }
    }
}
