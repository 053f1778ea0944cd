package io.murmur.embedded;

import static io.murmur.protocol.testing.Eventually.until;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.program.Context;
import io.murmur.protocol.testing.Eventually;
import io.murmur.protocol.testing.Ports;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Starting and closing an agent in an application's JVM. */
@Timeout(300)
class StartIT {
    /** Classes that would show that a feature has loaded although it is off. */
    private static final List<String> UNUSED = List.of(
            "jackson.databind.ObjectMapper ",
            "snakeyaml.",
            "picocli.",
            "opentelemetry.sdk.OpenTelemetrySdk ",
            "h2.mvstore.MVStore ",
            "apache.ratis.",
            "corretto.",
            "jdk.jfr.internal.MetadataRepository ",
            "netty.channel.epoll.Native ",
            "HttpServerCodec ",
            "sidecar.api.http.RouteTable ");

    private final Agents agents = new Agents();

    @TempDir
    private Path directory = Path.of("");

    @AfterEach
    void stop() {
        agents.close();
    }

    @Test
    void theFirstReadOfANewAgentWaitsForTheSwarmsEntries() throws Exception {
        agents.start(agents.builder("old")).run(context -> context.put("held", "old"));

        assertEquals("old", agents.start(agents.builder("new")).call(context -> context.get("held")));
    }

    @Test
    @Tag("thorough")
    void agentsLeaveNoTraceInTheJvmAndLoadNoUnusedLibrary() throws Exception {
        Path output = directory.resolve("output");
        Path classes = directory.resolve("classes");
        Process process = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:TieredStopAtLevel=1",
                        "-Xlog:class+load:file=" + classes,
                        "-cp",
                        System.getProperty("java.class.path"),
                        Guest.class.getName())
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
        try {
            assertEquals(0, process.waitFor(), Files.readString(output));
        } finally {
            process.destroyForcibly();
        }
        String loaded = Files.readString(classes).replaceAll("source: .*", "");
        assertTrue(loaded.contains(ProgramThread.class.getName()));
        assertEquals(List.of(), UNUSED.stream().filter(loaded::contains).toList());
    }

    @Test
    @Tag("slow")
    void anAgentServesWhileTheApplicationOccupiesAllCarriers() throws Exception {
        Process process = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:TieredStopAtLevel=1",
                        "-Djdk.virtualThreadScheduler.maxPoolSize=1",
                        "-cp",
                        System.getProperty("java.class.path"),
                        BusyApplication.class.getName())
                .redirectErrorStream(true)
                .redirectOutput(directory.resolve("output").toFile())
                .start();
        try {
            assertTrue(process.waitFor(1, TimeUnit.MINUTES), "the request hangs");
            assertEquals(0, process.exitValue(), Files.readString(directory.resolve("output")));
        } finally {
            process.destroyForcibly();
        }
    }

    @Test
    void agentsShareThreadsThatOutliveAnyOneOfThem() throws Exception {
        int processors = Runtime.getRuntime().availableProcessors();
        EmbeddedAgent first = agents.start(agents.builder("first"));
        EmbeddedAgent last = first;
        for (int i = 0; i <= processors; i++) {
            last = agents.start(agents.builder("other-" + i));
        }
        EmbeddedAgent observer = last;
        Eventually.until(() -> observer.health().members() == processors + 2);
        assertTrue(Thread.getAllStackTraces().keySet().stream()
                        .filter(thread -> thread.getName().startsWith("murmur-agent"))
                        .count()
                <= processors);
        first.close();
        agents.start(agents.builder("late").seeds(observer.address()));
        Eventually.until(() -> observer.health().members() == processors + 2);
    }

    @Test
    void aDataDirectoryKeepsIdentityAndEntriesEvenIfTheClosingThreadIsInterrupted() throws Exception {
        EmbeddedAgent.Builder builder =
                agents.builder("ada").bind("127.0.0.1:" + Ports.free()).dataDirectory(directory);
        EmbeddedAgent first = agents.start(builder);
        String id = first.call(Context::id);
        until(() -> first.call(context -> context.put("colour", "red")));
        Thread.currentThread().interrupt();
        first.close();
        assertTrue(Thread.interrupted());

        EmbeddedAgent second = agents.start(builder);
        assertEquals(id + " red", second.call(context -> context.id() + " " + context.get("colour")));
    }

    @Test
    void eachStartErrorIsOneLineThatNamesItsCause() throws Exception {
        EmbeddedAgent running = agents.start(agents.builder("ada").dataDirectory(directory.resolve("data")));
        assertFails("agent.bind: cannot listen at", agents.builder("ben").bind(running.address()));
        assertFails("data", agents.builder("ben").dataDirectory(directory.resolve("data")));
        assertFails("bind(): agent.bind: expected", agents.builder("ben").bind("no\nport"));
        assertFails("security.keys: ", agents.builder("ben").key("short"));
        assertFails("needs its swarm's key", EmbeddedAgent.builder());
        Path file = directory.resolve("murmur.yaml");
        assertFails("there is no such file", agents.builder("ben").configuration(file));
        Files.writeString(file, "agent: {zoen: eu}\ngossip: {fanout: many}");
        assertFails("did you mean \"zone\"?; ", agents.builder("ben").configuration(file));
        assertEquals(
                "agent.zoen: unknown, did you mean \"agent.zone\"?",
                assertThrows(
                                IllegalArgumentException.class,
                                () -> EmbeddedAgent.builder().set("agent.zoen", "eu"))
                        .getMessage());
    }

    @Test
    void aKeyFileMustExistAndBePrivate() throws Exception {
        Path file = directory.resolve("swarm.key");
        EmbeddedAgent.Builder builder =
                EmbeddedAgent.builder().name("ada").bind("127.0.0.1:0").set("security.keyFile", file.toString());
        assertFails("no such file", builder);
        Files.setPosixFilePermissions(
                Files.writeString(file, agents.key), PosixFilePermissions.fromString("rw-r--r--"));
        assertFails("is open to others", builder);
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-------"));
        EmbeddedAgent agent = agents.start(builder);
        agents.start(agents.builder("ben"));
        until(() -> agent.health().members() == 2);
    }

    private static void assertFails(String expected, EmbeddedAgent.Builder builder) {
        String message = String.valueOf(
                assertThrows(StartException.class, builder::start).getMessage());
        assertTrue(message.contains(expected) && message.lines().count() == 1, message);
    }
}
