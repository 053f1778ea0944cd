package io.murmur.sidecar.trouble;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.murmur.sidecar.testing.ProcessSwarm;
import io.murmur.sidecar.testing.Program;
import io.murmur.sidecar.trouble.FaultInjector.State;
import java.io.File;
import java.io.IOException;
import java.io.OutputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** An agent process with the launcher's JVM options, and the faults that can be injected into its machine. */
final class Machine implements AutoCloseable {
    private static final HttpClient HTTP = HttpClient.newHttpClient();
    private static final int DISK_MIB = 64;

    private final String name;
    private final int port;
    private final String api;
    private final Path directory;
    private final Path data;
    private final Map<String, String> environment;
    private final boolean smallDisk;
    private @Nullable Program agent;

    /**
     * Prepares the machine without starting its agent.
     *
     * @param port the agent's gossip port
     * @param smallDisk whether the data directory is on a private disk that can be filled
     */
    Machine(Path parent, String name, int port, int api, Map<String, String> environment, boolean smallDisk)
            throws IOException {
        this.name = name;
        this.port = port;
        this.api = "http://127.0.0.1:" + api;
        this.directory = Files.createDirectory(parent.resolve(name));
        this.data = Files.createDirectory(directory.resolve("data"));
        this.environment = new HashMap<>(environment);
        this.smallDisk = smallDisk;
        ProcessSwarm.set(this.environment, "agent.name", name);
        ProcessSwarm.set(this.environment, "agent.bind", "127.0.0.1:" + port);
        ProcessSwarm.set(this.environment, "api.bind", "127.0.0.1:" + api);
        ProcessSwarm.set(this.environment, "store.dataDir", data.toString());
        State.HEALTHY.write(directory.resolve("faults"));
        FaultInjector.patchClocks(directory.resolve("patched"));
    }

    int port() {
        return port;
    }

    /** Starts the agent and waits until its API responds. */
    void start() throws Exception {
        launch();
        awaitAnswer();
    }

    /** Starts the agent without waiting. */
    void launch() throws IOException {
        List<String> command = new ArrayList<>(smallDisk ? Disk.mounting(data, DISK_MIB) : List.of());
        command.addAll(command());
        agent = Program.start(name, directory, command, environment);
    }

    void awaitAnswer() throws Exception {
        agent().awaitOk(URI.create(api + "/v1/version"));
    }

    private List<String> command() throws IOException {
        String tests = Path.of(Machine.class
                        .getProtectionDomain()
                        .getCodeSource()
                        .getLocation()
                        .getPath())
                .toString();
        return List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:+UseCompactObjectHeaders",
                "--enable-native-access=ALL-UNNAMED",
                "--sun-misc-unsafe-memory-access=allow",
                "-XX:TieredStopAtLevel=1",
                "-XX:ReservedCodeCacheSize=24m",
                "-Xss512k",
                "-Xms8m",
                "-XX:+UseG1GC",
                "-XX:ParallelGCThreads=2",
                "-XX:ConcGCThreads=1",
                "-XX:+ExitOnOutOfMemoryError",
                "-Xmx64m",
                FaultInjector.option(directory.resolve("faults")),
                "-cp",
                String.join(
                        File.pathSeparator, directory.resolve("patched").toString(), ProcessSwarm.classPath(), tests),
                FaultInjector.class.getName(),
                "agent");
    }

    Program agent() {
        if (agent == null) {
            throw new IllegalStateException(name + " was not started");
        }
        return agent;
    }

    /** Suspends the process. */
    void freeze() throws Exception {
        signal("STOP");
    }

    void thaw() throws Exception {
        signal("CONT");
    }

    private void signal(String signal) throws Exception {
        String pid = Long.toString(agent().pid());
        int code = new ProcessBuilder("kill", "-" + signal, pid).start().waitFor();
        if (code != 0) {
            throw new IOException("kill -" + signal + " ended with " + code);
        }
    }

    /** Restarts the agent with an empty data directory, as on a replacement machine. */
    void replace() throws Exception {
        agent().kill();
        Disk.empty(data);
        start();
    }

    void injectFaults(long aheadMillis, int heapPercent) throws IOException {
        new State(aheadMillis, heapPercent).write(directory.resolve("faults"));
    }

    /** Fills the disk completely. */
    void fillDisk() throws IOException {
        try (OutputStream ballast =
                Files.newOutputStream(Disk.seenBy(agent().pid(), data).resolve("ballast"))) {
            byte[] block = new byte[4096];
            for (int i = 0; i < DISK_MIB * 1024; i++) {
                ballast.write(block);
            }
        } catch (IOException full) {
            // expected
        }
    }

    void clearDisk() throws IOException {
        Files.delete(Disk.seenBy(agent().pid(), data).resolve("ballast"));
    }

    /** Writes an entry and returns the response status. */
    int put(String key, byte[] value) throws IOException, InterruptedException {
        return send(entry(key).PUT(BodyPublishers.ofByteArray(value)));
    }

    int delete(String key) throws IOException, InterruptedException {
        return send(entry(key).DELETE());
    }

    private HttpRequest.Builder entry(String key) {
        return HttpRequest.newBuilder(URI.create(api + "/v1/entries/" + key));
    }

    private static int send(HttpRequest.Builder request) throws IOException, InterruptedException {
        return HTTP.send(request.build(), BodyHandlers.discarding()).statusCode();
    }

    /** Returns the agent's count of the whole swarm, or 0 if it has none. */
    int counted() throws IOException, InterruptedException {
        return get("/v1/count?partial=true").path("live").asInt();
    }

    /** Returns the names of the members of the agent's group. */
    List<String> group() throws IOException, InterruptedException {
        return get("/v1/members?group=true").path("members").findValuesAsText("name");
    }

    private JsonNode get(String path) throws IOException, InterruptedException {
        HttpRequest request = HttpRequest.newBuilder(URI.create(api + path)).build();
        return new ObjectMapper()
                .readTree(HTTP.send(request, BodyHandlers.ofString()).body());
    }

    @Override
    public void close() {
        if (agent != null) {
            agent.close();
        }
    }
}
