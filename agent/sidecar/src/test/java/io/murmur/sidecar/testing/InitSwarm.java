package io.murmur.sidecar.testing;

import io.murmur.config.Config;
import io.murmur.config.ConfigReader;
import io.murmur.protocol.host.Lifecycle;
import io.murmur.protocol.testing.Eventually;
import io.murmur.protocol.testing.Ports;
import io.murmur.sidecar.cli.CommandRun;
import io.murmur.sidecar.feature.admin.ConfigSource;
import io.murmur.sidecar.run.Sidecar;
import io.murmur.sidecar.trust.security.KeyFile;
import io.murmur.sidecar.trust.security.Keyring;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Agents in this JVM, with the files that {@code murmur init} and {@code murmur join} have written. */
public final class InitSwarm implements AutoCloseable {
    private final Path folder;
    private final List<Sidecar> running = new ArrayList<>();
    private final String token;

    /** Creates the swarm and its issuer {@code ada}, which is not started. */
    public InitSwarm(Path folder) {
        this.folder = folder;
        this.token = setUp("ada", "init").expect(0).strip().replace("murmur join ", "");
    }

    public String token() {
        return token;
    }

    /** Returns the option for the authority's key. */
    public String key() {
        return "--key=" + folder.resolve("ada/authority.key");
    }

    public KeyFile keys(String name) {
        return new KeyFile(folder.resolve(name + "/data/swarm.key"));
    }

    /** Returns the options of {@code join} for an agent's directory and addresses. */
    public List<String> place(String name) {
        return List.of(
                "--name=" + name,
                "--dir=" + folder.resolve(name),
                "--bind=127.0.0.1:" + Ports.free(),
                "--api=127.0.0.1:0");
    }

    public CommandRun setUp(String name, String... command) {
        List<String> words = new ArrayList<>(List.of(command));
        words.add("--no-start");
        words.addAll(place(name));
        return CommandRun.of(words.toArray(String[]::new));
    }

    /** Enrols and starts an agent, and waits until all know each other. */
    public Sidecar join(String name, String with) throws Exception {
        setUp(name, "join", with).expect(0);
        Sidecar agent = start(name, Map.of());
        Eventually.until(() -> running.stream()
                .allMatch(each -> each.node().view().stage() == Lifecycle.READY
                        && each.node().view().roster().live() == running.size()));
        return agent;
    }

    public Sidecar start(String name, Map<String, String> variables) throws Exception {
        Config config = ConfigReader.read(folder.resolve(name + "/murmur.yaml"), variables);
        ConfigSource source = new ConfigSource() {
            @Override
            public Config config() {
                return config;
            }

            @Override
            public Keyring keyring(Config ignored) throws IOException {
                return Keyring.of(config.swarm().id(), keys(name).read());
            }

            @Override
            public KeyFile keyFile(Config ignored) {
                return keys(name);
            }
        };
        running.add(Sidecar.start(config, source.keyring(config), source, "test", List.of()));
        return running.getLast();
    }

    /** Repeats a command until it succeeds, and returns its output. */
    public static String soon(Sidecar agent, String... words) {
        return Eventually.read(() -> CommandRun.at(agent, words), run -> run.code() == 0)
                .out();
    }

    public void leave(Sidecar agent) {
        running.remove(agent);
        agent.leave();
    }

    @Override
    public void close() {
        running.forEach(Sidecar::close);
    }
}
