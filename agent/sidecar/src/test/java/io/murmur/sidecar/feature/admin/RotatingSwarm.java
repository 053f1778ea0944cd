package io.murmur.sidecar.feature.admin;

import io.murmur.config.Config;
import io.murmur.config.ConfigReader;
import io.murmur.protocol.host.Event;
import io.murmur.protocol.roster.Status;
import io.murmur.sidecar.host.node.Observer;
import io.murmur.sidecar.run.Sidecar;
import io.murmur.sidecar.trust.security.KeyFile;
import io.murmur.sidecar.trust.security.Keyring;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.jspecify.annotations.Nullable;

/** Real agents, each with its own key file. {@code TestSwarm} gives all agents one fixed keyring. */
final class RotatingSwarm implements AutoCloseable {
    private static final String SWARM = Config.DEFAULT.swarm().id();

    private final Path directory;
    private final String settings;
    private final String key = Keyring.generate(new SecureRandom());
    private final List<Sidecar> agents = new ArrayList<>();
    /** The members that any agent suspected or declared dead. */
    private final Queue<String> suspected = new ConcurrentLinkedQueue<>();

    RotatingSwarm(Path directory) {
        // long probe timeouts, so that a busy machine is not mistaken for a key mismatch
        this(directory, "membership: {probeInterval: 6s, probeTimeout: 3s}");
    }

    RotatingSwarm(Path directory, String settings) {
        this.directory = directory;
        this.settings = settings;
    }

    /** Reads an agent's keys from its file. */
    private record FileSource(Config config, KeyFile file) implements ConfigSource {
        @Override
        public Keyring keyring(Config named) throws IOException {
            return Keyring.of(SWARM, file.read());
        }

        @Override
        public KeyFile keyFile(Config named) {
            return file;
        }
    }

    Path file(int agent) {
        return directory.resolve("agent-" + agent + ".key");
    }

    List<Sidecar> agents() {
        return agents;
    }

    Queue<String> suspected() {
        return suspected;
    }

    /** Starts an agent with the keys in its file, or with the initial key if it has no file. */
    Sidecar start() throws Exception {
        int number = agents.size();
        Path file = file(number);
        if (!Files.exists(file)) {
            Files.writeString(file, "# the first key\n" + key + "\n");
        }
        String seed = agents.isEmpty()
                ? ""
                : "\"127.0.0.1:" + agents.getFirst().node().self().address().port() + '"';
        String yaml = """
                agent: {name: agent-%d, bind: "127.0.0.1:0", join: [%s]}
                api: {bind: "127.0.0.1:0", writeWait: 30s}
                %s
                """.formatted(number, seed, settings);
        Config config = ConfigReader.read("rotating.yaml", yaml, Map.of());
        FileSource source = new FileSource(config, new KeyFile(file));
        Sidecar started =
                Sidecar.start(config, source.keyring(config), source, "test", List.of(new SuspicionRecorder()));
        agents.add(started);
        return started;
    }

    /** Records suspicions and deaths. */
    private final class SuspicionRecorder implements Observer {
        @Override
        public void event(Event event) {
            if (event instanceof Event.MemberChanged(var member, @Nullable Status _)
                    && (member.status() == Status.SUSPECT || member.status() == Status.DEAD)) {
                suspected.add(member.name() + " " + member.status());
            }
        }
    }

    @Override
    public void close() {
        agents.forEach(Sidecar::close);
    }
}
