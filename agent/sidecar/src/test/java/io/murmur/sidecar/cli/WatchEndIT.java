package io.murmur.sidecar.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.murmur.protocol.testing.Eventually;
import io.murmur.sidecar.cli.base.Failure;
import io.murmur.sidecar.run.Sidecar;
import io.murmur.sidecar.testing.CommandRun;
import io.murmur.sidecar.testing.TestSwarm;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A watch that its agent ends has failed: a script must not take it for one that saw its last change. */
@Timeout(60)
class WatchEndIT {
    @ParameterizedTest
    @CsvSource({
        "watch, false",
        "watch, true",
        "event --watch, false",
        "service watch web, false",
        "leader --watch, false"
    })
    void exitsWithThreeWhenTheAgentStops(String command, boolean unix, @TempDir Path directory) throws Exception {
        Path socket = directory.resolve("api.sock");
        try (TestSwarm swarm = new TestSwarm()) {
            Sidecar agent = swarm.start("{swarm: {topology: hierarchical}, api: {socket: '" + socket + "'}}");
            String[] words = (command + " --api " + (unix ? "unix:" + socket : CommandRun.api(agent))).split(" ", -1);
            StringWriter out = new StringWriter();
            StringWriter err = new StringWriter();
            CompletableFuture<Integer> code = CompletableFuture.supplyAsync(
                    () -> Murmur.run(new PrintWriter(out, true), new PrintWriter(err, true), words),
                    Thread::startVirtualThread);
            Eventually.until(() -> {
                CommandRun.at(agent, "put", "key", "value");
                CommandRun.at(agent, "event", "deploy");
                return !out.toString().isEmpty();
            });
            swarm.stop(agent);
            assertEquals(Failure.UNREACHABLE, code.get(), err.toString());
            assertEquals(
                    "murmur: the agent closed the watch; it may have stopped or lack entries, see `murmur health`",
                    err.toString().lines().toList().getLast());
        }
    }
}
