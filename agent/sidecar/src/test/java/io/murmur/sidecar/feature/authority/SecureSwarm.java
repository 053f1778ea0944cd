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
import io.murmur.sidecar.host.node.Node;
import io.murmur.sidecar.host.node.Observer;
import io.murmur.sidecar.os.health.Trouble;
import io.murmur.sidecar.run.Sidecar;
import io.murmur.sidecar.testing.CommandRun;
import io.murmur.sidecar.testing.KeyFileSource;
import io.murmur.sidecar.testing.TestAuthority;
import io.murmur.sidecar.testing.TestSwarm;
import io.murmur.sidecar.trust.authority.SwarmFile;
import io.murmur.sidecar.trust.security.KeyFile;
import io.murmur.sidecar.trust.security.Keyring;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.SecureRandom;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/** Real agents that require passports. Each has its own key file and its own copy of the authority's key. */
final class SecureSwarm extends TestSwarm {
    /** Long probe timeouts, so that a busy machine is not mistaken for a lost key. */
    private static final String PROBES = "{membership: {probeInterval: 2s, probeTimeout: 1s}}";

    final TestAuthority authority;

    /** The names of the members that any agent declared dead. */
    final Set<String> dead = ConcurrentHashMap.newKeySet();

    private String revokedId = "none";

    /** Creates the authority, and starts the agent {@code issuer}. */
    SecureSwarm(Path folder, String topology) throws Exception {
        super(topology, PROBES, "{security: {envelopeMin: 3, admission: passport, deliverKey: true}}");
        authority = TestAuthority.create(folder);
        add("issuer", "delegation: '%s'".formatted(file("issuer", "delegation")));
        authority.sign("delegate", "--permit", file("issuer", "request"));
        Eventually.until(() -> isAdmitted("issuer"));
    }

    Path file(String name) {
        return authority.folder().resolve(name);
    }

    Path file(String agent, String kind) {
        return authority.file(agent, kind);
    }

    Bytes publicKey(String name) throws IOException {
        return SwarmFile.AUTHORITY.read(file(name));
    }

    /** Starts an agent with the issuer's present keys, and more settings of the section {@code security}. */
    private void add(String name, String security, String... more) throws Exception {
        Files.createDirectories(file(name));
        String seed = agents().isEmpty() ? "" : "'" + address(agent("issuer")) + "'";
        if (agents().isEmpty()) {
            Files.writeString(file(name, "key"), Keyring.generate(new SecureRandom()));
            Files.copy(file("authority.pub"), file(name, "pub"));
        } else {
            Files.copy(file("issuer", "key"), file(name, "key"));
            Files.copy(file("issuer", "pub"), file(name, "pub"));
        }
        String own = "{agent: {bind: '127.0.0.1:%d', join: [%s], leave: 100ms}, security: {authority: '%s', %s}}"
                .formatted(Ports.free(), seed, file(name, "pub"), security);
        Config config = config(Stream.concat(Stream.of(authority.settings(name), own), Stream.of(more))
                .toArray(String[]::new));
        start(new KeyFileSource(config, new KeyFile(file(name, "key"))), deathsSeenBy(name));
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
            add(name, "joinTokenFile: '%s'".formatted(file(name + ".token")));
        }
        Eventually.until(() -> Stream.of(names).allMatch(this::isAdmitted));
    }

    /** Starts an agent with a token, and with the setting {@code ephemeral}. */
    Node start(String name, String token, boolean ephemeral) throws Exception {
        add(name, "joinToken: '%s'".formatted(token), "{ephemeral: %s}".formatted(ephemeral));
        return agent(name).node();
    }

    /** Starts an agent with a passport from the authority itself. */
    void issue(String name) throws Exception {
        add(name, "");
        authority.sign("issue", file(name, "request"));
        Eventually.until(() -> isAdmitted(name));
    }

    private Observer deathsSeenBy(String name) {
        return new Observer() {
            @Override
            public void event(Event event) {
                if (event instanceof Event.MemberChanged changed
                        && changed.member().status() == Status.DEAD
                        && !name.equals("revoked")) {
                    dead.add(changed.member().name());
                }
            }
        };
    }

    /** Returns the running agents, except for the one named {@code revoked}. */
    List<Sidecar> honest() {
        return agents().stream()
                .filter(agent -> !agent.node().self().name().equals("revoked"))
                .toList();
    }

    boolean isAdmitted(String name) {
        Node node = agent(name).node();
        return node.troubles().reason(Trouble.ADMISSION).isEmpty()
                && node.view().lifecycle() == Lifecycle.READY
                && (name.equals("issuer") || node.view().hasState());
    }

    /** Replaces {@code authority.key} with {@code next.key}. */
    CommandRun rotate(String name, String... more) {
        Stream<String> head = Stream.of("ca", "rotate", authority.keyOption(), "--new=" + file("next.key"));
        return at(name, Stream.concat(head, Stream.of(more)).toArray(String[]::new));
    }

    /** Revokes the agent named {@code revoked}, which keeps running, and waits until all others have cut it off. */
    void revoke() {
        long id = agent("revoked").node().self().id();
        revokedId = Encodings.hex(id);
        CommandRun.soon(agent("issuer"), "revoke", "--member=" + revokedId, authority.keyOption());
        awaitTrouble(agent("revoked"), Trouble.ADMISSION, "revoked");
        for (Sidecar agent : honest()) {
            Node node = agent.node();
            // in this order: until it has the revocation, an agent may agree on a new pair key
            Eventually.until(() -> knowsRevocation(node.self().name()));
            Eventually.until(() -> node.channel().peers().join().stream().noneMatch(peer -> peer.id() == id));
        }
    }

    boolean knowsRevocation(String name) {
        return new Client(CommandRun.api(agent(name)), "", "")
                .get("/v1/revocations")
                .contains(revokedId);
    }
}
