package io.murmur.sidecar.feature.event;

import static io.murmur.sidecar.feature.call.Calling.assertKind;
import static io.murmur.sidecar.feature.call.Calling.awaitInstances;
import static io.murmur.sidecar.feature.call.Calling.inBackground;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.protocol.testing.Eventually;
import io.murmur.sidecar.api.http.Encodings;
import io.murmur.sidecar.api.http.Requests;
import io.murmur.sidecar.run.Sidecar;
import io.murmur.sidecar.testing.TestSwarm;
import java.io.IOException;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Handlers that serve calls. */
@Timeout(120)
class CallHandlersIT {
    @AutoClose
    private final TestSwarm swarm = new TestSwarm();

    @TempDir
    private Path folder = Path.of("");

    private String handler(String name, String settings, String script) throws IOException {
        Path file = Files.writeString(Files.createTempFile(folder, name, ".sh"), "cd " + folder + "\n" + script);
        return "{on: call, name: %s, run: [sh, '%s'], %s}".formatted(name, file, settings);
    }

    private static String settings(String... handlers) {
        return "events: {handlers: [" + String.join(", ", handlers) + "]}";
    }

    private static HttpResponse<String> call(Sidecar agent, String service, String body) throws Exception {
        return Requests.to(agent).post("/v1/calls?agent=agent-0&service=" + service, body);
    }

    private String await(String file) throws IOException {
        Path path = folder.resolve(file);
        return Eventually.read(() -> Files.exists(path) ? Files.readString(path) : "", text -> text.endsWith("\n"))
                .strip();
    }

    /** A zombie has no command. */
    private static void awaitDeath(String pid) {
        Eventually.until(() -> ProcessHandle.of(Long.parseLong(pid))
                .flatMap(process -> process.info().command())
                .isEmpty());
    }

    @Test
    void theCommandGetsTheRequestAndTheCallerAndItsOutputIsTheResponse() throws Exception {
        Sidecar agent = swarm.start(
                settings(
                        "{on: call, name: echo, run: cat, tags: {size: large}}",
                        handler(
                                "who",
                                "",
                                "echo $MURMUR_NAME $MURMUR_CALLER $MURMUR_CALLER_NAME $MURMUR_PROVEN $TRACEPARENT $((MURMUR_TIMEOUT_MILLIS / 600000))")));
        Requests api = Requests.to(agent);
        awaitInstances(api, "echo?where=size=large", 1);
        String longest = "0123456789abcdef".repeat(1 << 16);
        assertEquals(longest, call(agent, "echo", longest).body());

        String parent = "00-4bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b7-01";
        var request =
                api.request("/v1/calls?agent=agent-0&service=who&timeout=55m").header("traceparent", parent);
        String who = api.send(request.POST(BodyPublishers.ofString(longest))).body();
        assertTrue(
                who.matches("who %s agent-0 (true|false) %s 5\n"
                        .formatted(Encodings.hex(agent.node().self().id()), parent)),
                who);
    }

    @Test
    void eachFailureSaysWhy() throws Exception {
        Sidecar agent = swarm.start(settings(
                handler("fails", "", "seq 100000 >&2; echo no model >&2; exit 3"),
                handler("long", "", "head -c 1048577 /dev/zero"),
                handler("endless", "", "trap '' PIPE; while :; do head -c 100000 /dev/zero; done"),
                handler("slow", "within: 50ms", "sleep 1000"),
                "{on: call, name: missing, run: no-such-program}"));
        String failed = assertKind("call-failed", call(agent, "fails", ""));
        assertTrue(failed.contains("exited with 3") && failed.endsWith("100000\nno model"), failed);
        assertTrue(assertKind("call-failed", call(agent, "long", "")).contains("more than the 1 MiB"));
        assertTrue(assertKind("call-failed", call(agent, "endless", "")).contains("more than the 1 MiB"));
        assertTrue(assertKind("call-failed", call(agent, "slow", "")).endsWith("timed out after 50ms"));
        assertTrue(assertKind("no-instance", call(agent, "missing", "")).contains("failed to start"));
    }

    @Test
    void theDeadlineAndTheAgentsStopKillTheProcessGroup() throws Exception {
        Sidecar agent = swarm.start(
                settings(handler("hang", "concurrency: 2", "name=$(cat); sleep 1000 & echo $! > $name; wait")));
        var _ = inBackground(() -> call(agent, "hang&timeout=1h", "stopped"));
        String stopped = await("stopped");
        assertKind("call-timeout", call(agent, "hang&timeout=1500ms", "late"));
        awaitDeath(await("late"));
        swarm.stop(agent);
        awaitDeath(stopped);
    }

    @Test
    @Tag("slow")
    void aReloadAddsChangesAndDrainsWorkers() throws Exception {
        Sidecar agent = swarm.start();
        Requests api = Requests.to(agent);
        reload(agent, handler("job", "", "echo > started; until [ -e gate ]; do sleep 0.05; done; printf old"));
        awaitInstances(api, "job", 1);
        var first = inBackground(() -> call(agent, "job", ""));
        await("started");
        assertKind("callee-busy", call(agent, "job", ""));

        reload(agent, handler("job", "tags: {version: new}", "printf new"));
        awaitInstances(api, "job?where=version=new", 1);
        assertEquals("new", call(agent, "job", "").body());
        reload(agent);
        awaitInstances(api, "job", 0);
        assertKind("no-instance", call(agent, "job", ""));
        Files.createFile(folder.resolve("gate"));
        assertEquals("old", first.get().body());
    }

    private void reload(Sidecar agent, String... handlers) {
        agent.node()
                .reload(
                        agent.node()
                                .config()
                                .with(TestSwarm.parse(settings(handlers)).events()),
                        swarm.keyring())
                .join();
    }
}
