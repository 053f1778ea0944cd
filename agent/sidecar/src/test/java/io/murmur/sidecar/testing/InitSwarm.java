package io.murmur.sidecar.testing;

import io.murmur.protocol.host.Lifecycle;
import io.murmur.protocol.testing.Eventually;
import io.murmur.protocol.testing.Ports;
import io.murmur.sidecar.run.Sidecar;
import io.murmur.sidecar.trust.security.KeyFile;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Agents in this JVM, with the files that {@code murmur init} and {@code murmur join} have written. */
public final class InitSwarm extends TestSwarm {
    private final Path folder;
    private final String token;

    /** Creates the swarm and its issuer {@code ada}, which is not started. */
    public InitSwarm(Path folder, String... options) {
        this.folder = folder;
        this.token = setUp(
                        "ada",
                        Stream.concat(Stream.of("init"), Stream.of(options)).toArray(String[]::new))
                .expect(0)
                .strip()
                .replace("murmur join ", "");
    }

    public String token() {
        return token;
    }

    /** Returns the option for the authority's key. */
    public String key() {
        return "--key=" + folder.resolve("ada/authority.key");
    }

    public KeyFile keys(String name) {
        return KeyFileSource.keysIn(folder.resolve(name));
    }

    /** Returns the options of {@code join} for an agent's directory and addresses. */
    public List<String> place(String name) {
        return List.of(
                "--name=" + name,
                "--dir=" + folder.resolve(name),
                "--bind=127.0.0.1:" + freePort(),
                "--api=127.0.0.1:0");
    }

    /** Returns a port for gossip, with that of a ledger two above it. */
    private static synchronized int freePort() {
        int port = Ports.free();
        return Ports.free() == port + 1 && Ports.free() == port + 2 ? port : freePort();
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
        Eventually.until(() ->
                isComplete() && nodes().stream().allMatch(node -> node.view().stage() == Lifecycle.READY));
        return agent;
    }

    public Sidecar start(String name, Map<String, String> variables) throws Exception {
        return start(KeyFileSource.in(folder.resolve(name), variables));
    }
}
