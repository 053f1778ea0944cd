package io.murmur.sidecar.trouble;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.murmur.sidecar.testing.ProcessSwarm;
import io.murmur.sidecar.testing.Program;
import io.murmur.sidecar.trouble.Afflictions.State;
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

/** One agent, started with the launcher's options, and what can happen to the machine that it is on. */
final class Machine implements AutoCloseable {
    private static final HttpClient HTTP = HttpClient.newHttpClient();
    private static final int DISK_MIB = 64;

    private final String name;
    private final int port;
    private final String api;
    private final Path folder;
    private final Path data;
    private final Map<String, String> environment;
    private final boolean smallDisk;
    private @Nullable Program agent;

    /**
     * Prepares one.
     *
     * @param port where the agent is bound
     * @param smallDisk whether its data is on a disk of its own that can be filled
     */
    Machine(Path parent, String name, int port, int api, Map<String, String> environment, boolean smallDisk)
            throws IOException {
        this.name = name;
        this.port = port;
        this.api = "http://127.0.0.1:" + api;
        this.folder = Files.createDirectory(parent.resolve(name));
        this.data = Files.createDirectory(folder.resolve("data"));
        this.environment = new HashMap<>(environment);
        this.smallDisk = smallDisk;
        ProcessSwarm.set(this.environment, "agent.name", name);
        ProcessSwarm.set(this.environment, "agent.bind", "127.0.0.1:" + port);
        ProcessSwarm.set(this.environment, "api.bind", "127.0.0.1:" + api);
        ProcessSwarm.set(this.environment, "store.dataDir", data.toString());
        State.WELL.write(folder.resolve("afflictions"));
        Afflictions.patchClocks(folder.resolve("patched"));
    }

    String name() {
        return name;
    }

    int port() {
        return port;
    }

    /** Starts its agent, and waits until it answers. */
    void start() throws Exception {
        launch();
        awaitAnswer();
    }

    /** Starts its agent. */
    void launch() throws IOException {
        List<String> command = new ArrayList<>(smallDisk ? Disk.mounting(data, DISK_MIB) : List.of());
        command.addAll(command());
        agent = Program.start(name, folder, command, environment);
    }

    void awaitAnswer() throws Exception {
        agent().awaitAnswer(URI.create(api + "/v1/version"));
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
                Afflictions.option(folder.resolve("afflictions")),
                "-cp",
                String.join(File.pathSeparator, folder.resolve("patched").toString(), ProcessSwarm.classPath(), tests),
                Afflictions.class.getName(),
                "agent");
    }

    Program agent() {
        if (agent == null) {
            throw new IllegalStateException(name + " was not started");
        }
        return agent;
    }

    boolean running() {
        return agent != null && agent.running();
    }

    /** Its process stands still, and is not gone. */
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

    /** Loses all that the agent kept, as a new machine in the place of a broken one does. */
    void replace() throws Exception {
        agent().kill();
        Disk.empty(data);
        start();
    }

    void afflict(long aheadMillis, int heapPercent) throws IOException {
        new State(aheadMillis, heapPercent).write(folder.resolve("afflictions"));
    }

    /** Leaves no room on its disk. */
    void fillDisk() throws IOException {
        try (OutputStream ballast =
                Files.newOutputStream(Disk.seenBy(agent().pid(), data).resolve("ballast"))) {
            byte[] block = new byte[4096];
            for (int i = 0; i < DISK_MIB * 1024; i++) {
                ballast.write(block);
            }
        } catch (IOException full) {
            // as was wanted
        }
    }

    void clearDisk() throws IOException {
        Files.delete(Disk.seenBy(agent().pid(), data).resolve("ballast"));
    }

    /** Writes an entry, and returns the status of the answer. */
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

    /** How many agents its agent counts in the whole swarm; 0 where nobody knows. */
    int counted() throws IOException, InterruptedException {
        HttpRequest question =
                HttpRequest.newBuilder(URI.create(api + "/v1/count")).build();
        JsonNode answer = new ObjectMapper()
                .readTree(HTTP.send(question, BodyHandlers.ofString()).body());
        return answer.path("live").asInt();
    }

    @Override
    public void close() {
        if (agent != null) {
            agent.close();
        }
    }
}
