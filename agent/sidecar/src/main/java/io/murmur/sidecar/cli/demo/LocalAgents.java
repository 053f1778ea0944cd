package io.murmur.sidecar.cli.demo;

import io.murmur.config.Config;
import io.murmur.config.ConfigReader;
import io.murmur.config.text.ConfigException;
import io.murmur.disk.TemporaryDirectory;
import io.murmur.sidecar.host.store.StoreException;
import io.murmur.sidecar.run.Sidecar;
import io.murmur.sidecar.trust.security.Keyring;
import io.murmur.telemetry.vocabulary.Build;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.Stream;

/** Agents in this process that share a key, with their data in a temporary directory that closing removes. */
final class LocalAgents implements AutoCloseable {
    static final String HOST = "127.0.0.1";
    static final List<String> NAMES = List.of(
            "ada", "ben", "cleo", "dan", "eve", "finn", "gus", "hana", "ivo", "juno", "kai", "lena", "milo", "nora",
            "otto", "pia", "quinn", "rosa", "sam", "tara", "uma", "vic", "wren", "xia", "yara", "zoe");

    private final Keyring keyring =
            Keyring.of(Config.DEFAULT.swarm().id(), List.of(Keyring.generate(new SecureRandom())));
    private final Map<String, Sidecar> running = new ConcurrentHashMap<>();
    private final Path directory;
    private boolean closed;

    LocalAgents(String directoryPrefix) throws IOException {
        directory = TemporaryDirectory.create(directoryPrefix);
    }

    Path directory() {
        return directory;
    }

    /** Starts an agent that reads no environment variables. */
    Sidecar start(String name, String yaml, Map<String, Path> paths) throws IOException, InterruptedException {
        return start(name, yaml, paths, Map.of());
    }

    /**
     * Starts an agent, or restarts it from its data directory.
     *
     * @param paths the settings that are paths, by configuration key; these would need escaping in YAML
     */
    synchronized Sidecar start(String name, String yaml, Map<String, Path> paths, Map<String, String> environment)
            throws IOException, InterruptedException {
        if (closed) {
            throw new IOException("the swarm has stopped");
        }
        Map<String, String> variables = new HashMap<>(environment);
        paths.forEach((key, path) -> variables.put(ConfigReader.variable(key), path.toString()));
        variables.put(
                ConfigReader.variable("store.dataDir"), directory.resolve(name).toString());
        try {
            Sidecar agent = Sidecar.start(ConfigReader.read(name, yaml, variables), keyring, Build.VERSION, List.of());
            running.put(name, agent);
            return agent;
        } catch (ConfigException | StoreException | IllegalArgumentException e) {
            throw new IOException(name + " failed to start: " + e.getMessage(), e);
        }
    }

    /** Returns the running agents, in the order of {@link #NAMES}. */
    List<Sidecar> running() {
        return NAMES.stream().map(running::get).filter(Objects::nonNull).toList();
    }

    /** Stops an agent without notifying the others. */
    synchronized void stop(String name) {
        Sidecar agent = running.remove(name);
        if (agent != null) {
            agent.close();
        }
    }

    @Override
    public synchronized void close() {
        if (closed) {
            return;
        }
        closed = true;
        try (ExecutorService threads = Executors.newCachedThreadPool()) {
            running.values().forEach(agent -> threads.execute(agent::close));
        }
        running.clear();
        try (Stream<Path> files = Files.walk(directory)) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
