package io.murmur.client.bench;

import io.murmur.client.MurmurClient;
import io.murmur.protocol.testing.Ports;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;

/** The processes of one benchmark, all on loopback. */
final class Processes implements AutoCloseable {
    private static final String JOIN = "murmur join ";

    private final List<Process> all = new ArrayList<>();
    private final Path folder = Files.createTempDirectory("murmur-calls");
    private final String key;
    private final String launcher;

    Processes(String launcher) throws IOException {
        this.launcher = launcher;
        byte[] random = new byte[32];
        new SecureRandom().nextBytes(random);
        key = Base64.getEncoder().encodeToString(random);
    }

    void start(String... command) throws IOException {
        ProcessBuilder builder = new ProcessBuilder(command)
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .redirectOutput(folder.resolve(all.size() + ".log").toFile());
        if (command[1].equals("agent")) {
            builder.environment().put("MURMUR_SECURITY_KEYS", key);
        }
        all.add(builder.start());
    }

    /** Starts an agent, and returns the address of its API once it is ready. */
    String agent(String name, int port, int advertised, int seed) throws IOException {
        String api = "127.0.0.1:" + Ports.free();
        start(
                launcher,
                "agent",
                "--name=" + name,
                "--bind=127.0.0.1:" + port,
                "--advertise=127.0.0.1:" + advertised,
                "--join=127.0.0.1:" + seed,
                "--api=" + api);
        MurmurClient.at(api).awaitReady(Duration.ofMinutes(1));
        return api;
    }

    /** Starts two agents with {@code murmur init} and {@code murmur join}, and returns their APIs once they are ready. */
    List<String> securePair() throws IOException {
        Path log = folder.resolve(all.size() + ".log");
        String first = member("ada", "init");
        String token = Files.readAllLines(log).stream()
                .filter(line -> line.startsWith(JOIN))
                .findFirst()
                .orElseThrow()
                .substring(JOIN.length());
        return List.of(first, member("ben", "join", token));
    }

    private String member(String name, String... command) throws IOException {
        String api = "127.0.0.1:" + Ports.free();
        List<String> words = new ArrayList<>(List.of(command));
        words.addFirst(launcher);
        words.addAll(List.of("--name=" + name, "--dir=" + name, "--bind=127.0.0.1:" + Ports.free(), "--api=" + api));
        start(words.toArray(String[]::new));
        MurmurClient.at(api).awaitReady(Duration.ofMinutes(1));
        return api;
    }

    /** Starts {@link EchoWorker} in a JVM of its own. */
    void worker(String address) throws IOException {
        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        start(java, "-cp", System.getProperty("java.class.path"), EchoWorker.class.getName(), address);
    }

    /** Repeats a request until it succeeds. */
    static void await(Callable<?> request) throws Exception {
        for (int attempt = 0; ; attempt++) {
            try {
                Objects.requireNonNull(request.call());
                return;
            } catch (IOException | RuntimeException e) {
                if (attempt == 300) {
                    throw e;
                }
                Thread.sleep(100);
            }
        }
    }

    @Override
    public void close() {
        all.forEach(process -> process.destroyForcibly().onExit().join());
        System.out.println("logs: " + folder);
    }
}
