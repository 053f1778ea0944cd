package io.murmur.sidecar.feature.authority;

import io.murmur.config.Config;
import io.murmur.protocol.host.Event;
import io.murmur.protocol.host.Lifecycle;
import io.murmur.protocol.roster.Status;
import io.murmur.protocol.testing.Eventually;
import io.murmur.protocol.testing.Ports;
import io.murmur.protocol.wire.Bytes;
import io.murmur.sidecar.api.http.Encodings;
import io.murmur.sidecar.cli.base.Client;
import io.murmur.sidecar.feature.admin.ConfigSource;
import io.murmur.sidecar.feature.ledger.LocalLedger.CommandResult;
import io.murmur.sidecar.host.node.Node;
import io.murmur.sidecar.host.node.Observer;
import io.murmur.sidecar.os.health.Trouble;
import io.murmur.sidecar.run.Sidecar;
import io.murmur.sidecar.testing.TestSwarm;
import io.murmur.sidecar.trust.authority.SwarmFile;
import io.murmur.sidecar.trust.security.KeyFile;
import io.murmur.sidecar.trust.security.Keyring;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.SecureRandom;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/** Real agents that require passports. Each has its own key file and its own copy of the authority's key. */
final class SecureSwarm implements AutoCloseable {
    /** Long probe timeouts, so that a busy machine is not mistaken for a lost key. */
    private static final String PROBES = "{membership: {probeInterval: 2s, probeTimeout: 1s}}";

    private final Path folder;
    private final String topology;
    private final TestSwarm settings = new TestSwarm();
    private final Map<String, Sidecar> running = new LinkedHashMap<>();
    private final Map<String, Config> configs = new HashMap<>();

    /** The names of the members that any agent declared dead. */
    final Set<String> dead = ConcurrentHashMap.newKeySet();

    private String revokedId = "none";

    private record FileSource(Config config, KeyFile file) implements ConfigSource {
        @Override
        public Keyring keyring(Config named) throws IOException {
            return Keyring.of(named.swarm().id(), file.read());
        }

        @Override
        public KeyFile keyFile(Config named) {
            return file;
        }
    }

    /** Creates the authority, and starts the agent {@code issuer}. */
    SecureSwarm(Path folder, String topology) throws Exception {
        this.folder = folder;
        this.topology = topology;
        CommandResult.of("ca", "init", "--out=" + folder).assertSuccess();
        start("issuer", "delegation: '%s'".formatted(file("issuer", "delegation")));
        ca("delegate", "--permit", file("issuer", "request").toString());
        Eventually.until(() -> isAdmitted("issuer"));
    }

    Path file(String name) {
        return folder.resolve(name);
    }

    Path file(String agent, String kind) {
        return folder.resolve(agent).resolve(agent + "." + kind);
    }

    Bytes publicKey(String name) throws IOException {
        return SwarmFile.AUTHORITY.read(file(name));
    }

    /** Runs a command of the first authority. */
    void ca(String command, String... words) {
        Stream<String> head = Stream.of("ca", command, "--key=" + file("authority.key"));
        CommandResult.of(Stream.concat(head, Stream.of(words)).toArray(String[]::new))
                .assertSuccess();
    }

    /** Starts an agent with the issuer's present keys, and more settings of the section {@code security}. */
    Sidecar start(String name, String security) throws Exception {
        Files.createDirectories(folder.resolve(name));
        String seed = running.isEmpty() ? "" : "'" + TestSwarm.address(agent("issuer")) + "'";
        if (running.isEmpty()) {
            Files.writeString(file(name, "key"), Keyring.generate(new SecureRandom()));
            Files.copy(file("authority.pub"), file(name, "pub"));
        } else {
            Files.copy(file("issuer", "key"), file(name, "key"));
            Files.copy(file("issuer", "pub"), file(name, "pub"));
        }
        String own = """
                {agent: {name: %s, bind: '127.0.0.1:%d', join: [%s], leave: 100ms}, store: {dataDir: '%s'},
                 security: {authority: '%s', envelopeMin: 3, admission: passport, deliverKey: true,
                            passport: '%s', %s}}""".formatted(
                name, Ports.free(), seed, folder.resolve(name), file(name, "pub"), file(name, "passport"), security);
        configs.put(name, settings.config(topology, PROBES, own));
        return resume(name);
    }

    /** Gives an agent a new token of one use. */
    void invite(String name) throws IOException {
        Path token =
                Files.writeString(file(name + ".token"), at("issuer", "invite").assertSuccess());
        Files.setPosixFilePermissions(token, PosixFilePermissions.fromString("rw-------"));
    }

    /** Enrols agents, each with a new token. */
    void enrol(String... names) throws Exception {
        for (String name : names) {
            invite(name);
            start(name, "joinTokenFile: '%s'".formatted(file(name + ".token")));
        }
        Eventually.until(() -> Stream.of(names).allMatch(this::isAdmitted));
    }

    /** Starts an agent with a passport from the authority itself. */
    void issue(String name) throws Exception {
        start(name, "");
        ca("issue", file(name, "request").toString());
        Eventually.until(() -> isAdmitted(name));
    }

    /** Starts an agent again from its files. */
    Sidecar resume(String name) throws Exception {
        Config config = Objects.requireNonNull(configs.get(name));
        FileSource source = new FileSource(config, new KeyFile(file(name, "key")));
        Observer deaths = new Observer() {
            @Override
            public void event(Event event) {
                if (event instanceof Event.MemberChanged changed
                        && changed.member().status() == Status.DEAD
                        && !name.equals("revoked")) {
                    dead.add(changed.member().name());
                }
            }
        };
        Sidecar agent = Sidecar.start(config, source.keyring(config), source, "test", List.of(deaths));
        running.put(name, agent);
        return agent;
    }

    void stop(String name) {
        Objects.requireNonNull(running.remove(name)).leave();
    }

    Sidecar agent(String name) {
        return Objects.requireNonNull(running.get(name));
    }

    /** Returns the running agents, except for the one named {@code revoked}. */
    List<Sidecar> honest() {
        return running.keySet().stream()
                .filter(name -> !name.equals("revoked"))
                .map(this::agent)
                .toList();
    }

    boolean isAdmitted(String name) {
        Node node = agent(name).node();
        return node.troubles().reason(Trouble.ADMISSION).isEmpty()
                && node.view().lifecycle() == Lifecycle.READY
                && (name.equals("issuer") || node.hasJoined());
    }

    /** Runs a command against an agent. */
    CommandResult at(String name, String... words) {
        String api = "--api=127.0.0.1:"
                + Objects.requireNonNull(agent(name).api()).bound().getPort();
        return CommandResult.of(Stream.concat(Stream.of(words), Stream.of(api)).toArray(String[]::new));
    }

    /** Replaces {@code authority.key} with {@code next.key}. */
    CommandResult rotate(String name, String... more) {
        Stream<String> head = Stream.of("ca", "rotate", "--key=" + file("authority.key"), "--new=" + file("next.key"));
        return at(name, Stream.concat(head, Stream.of(more)).toArray(String[]::new));
    }

    /** Revokes the agent named {@code revoked}, which keeps running, and waits until all others have cut it off. */
    void revoke() {
        long id = agent("revoked").node().self().id();
        revokedId = Encodings.hex(id);
        Eventually.until(() -> at("issuer", "revoke", "--member=" + revokedId, "--key=" + file("authority.key"))
                        .code()
                == 0);
        Eventually.until(() ->
                agent("revoked").node().troubles().reason(Trouble.ADMISSION).contains("revoked"));
        for (Sidecar agent : honest()) {
            Node node = agent.node();
            // in this order: until it has the revocation, an agent may agree on a new pair key
            Eventually.until(() -> knowsRevocation(node.self().name()));
            Eventually.until(() -> node.channel().peers().join().stream().noneMatch(peer -> peer.id() == id));
        }
    }

    boolean knowsRevocation(String name) {
        String api =
                "127.0.0.1:" + Objects.requireNonNull(agent(name).api()).bound().getPort();
        return new Client(api, "", "").get("/v1/revocations").contains(revokedId);
    }

    @Override
    public void close() {
        running.values().forEach(Sidecar::close);
    }
}
