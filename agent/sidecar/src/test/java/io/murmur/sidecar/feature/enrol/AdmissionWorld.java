package io.murmur.sidecar.feature.enrol;

import io.murmur.config.HostPort;
import io.murmur.hierarchical.keys.KeyStep;
import io.murmur.hierarchical.keys.Rotation;
import io.murmur.protocol.wire.Bytes;
import io.murmur.sidecar.api.http.Encodings;
import io.murmur.sidecar.cli.enrol.Admissions;
import io.murmur.sidecar.cli.enrol.Expulsion;
import io.murmur.sidecar.feature.enrol.IssuerDocuments.IssuerDocument;
import io.murmur.sidecar.feature.enrol.IssuerDocuments.IssuersDocument;
import io.murmur.sidecar.feature.enrol.JoinTokenDocuments.EnrolmentDocument;
import io.murmur.sidecar.feature.enrol.JoinTokenDocuments.EnrolmentsDocument;
import io.murmur.sidecar.feature.enrol.JoinTokenDocuments.IssuerKnowledgeDocument;
import io.murmur.sidecar.feature.swarm.MemberDocuments.MemberDocument;
import io.murmur.sidecar.os.health.Troubles;
import io.murmur.sidecar.trust.authority.Credential;
import io.murmur.sidecar.trust.authority.Delegation;
import io.murmur.sidecar.trust.authority.PassportFile;
import io.murmur.sidecar.trust.authority.SwarmFile;
import io.murmur.sidecar.trust.security.Keyring;
import io.murmur.sidecar.trust.security.OwnerKey;
import io.murmur.sidecar.trust.security.SealedBox;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Real issuers, token stores and plans of expulsions, between which this class carries what gossip and HTTP would. A lost
 * issuer keeps running behind a partition, where it learns of no deletion or retirement. A shorter partition
 * separates only the plans for keys.
 */
final class AdmissionWorld implements AutoCloseable {
    static final class Agent {
        final OwnerKey key = TestIssuer.newKey();
        final String name;
        final @Nullable JoinToken token;

        @Nullable
        TestIssuer issuer;

        boolean live = true;
        boolean member = true;
        boolean retired;
        boolean logged;
        private boolean loggedInTime;
        private final List<Agent> signers = new ArrayList<>();
        private @Nullable Credential passport;
        private List<Enrollee> log = List.of();
        private List<TokenReport> reports = List.of();
        private List<String> confirmed = List.of();
        private final WorldKeys keys;

        Agent(String name, @Nullable JoinToken token, Keyring ring) {
            this.keys = new WorldKeys(ring);
            this.name = name;
            this.token = token;
        }

        String id() {
            return Encodings.hex(key.id());
        }

        Keyring ring() {
            return keys.ring();
        }

        boolean admits() {
            return live && isListed();
        }

        /** Returns whether a retired issuer has signed its passport, and no log from before vouches for it. */
        boolean isUnseen() {
            return !loggedInTime && signers.stream().anyMatch(each -> each.retired);
        }

        private boolean isListed() {
            return !retired && issuer != null && issuer.delegation.current() != null;
        }

        private TestIssuer issuing() {
            return Objects.requireNonNull(issuer);
        }
    }

    final List<JoinToken> tokens = new ArrayList<>();
    private final TestIssuer.World world = new TestIssuer.World();
    private final List<Agent> agents = new ArrayList<>();
    private final List<Delegation> signed = new ArrayList<>();
    private final IssuerHistory history = new IssuerHistory(signed);
    private final SealedBox box = new SealedBox();
    private final Path folder = Files.createTempDirectory("admission");

    private final int logMax;

    /** The tokens of which a full log has dropped enrolments. */
    private final Set<String> incomplete = new TreeSet<>();

    /** @param logMax the enrolments that fit into an issuer's log */
    AdmissionWorld(int logMax) throws IOException {
        this.logMax = logMax;
        world.returnWithin = Duration.ofDays(365);
        Agent first = new Agent("first", null, world.keys);
        agents.add(first);
        delegate(first, 365);
        first.passport = first.issuing().issuer.issueOwn(first.name);
        invite(first, true);
        gossip();
    }

    List<Agent> agents(Predicate<Agent> filter) {
        return agents.stream().filter(filter).toList();
    }

    void invite(Agent at, boolean lasting) throws IOException {
        long now = world.clock.millis();
        long until = lasting ? TokenTerms.NEVER : now + Duration.ofDays(1).toMillis();
        JoinToken token = JoinToken.of(
                TestIssuer.newKey(), world.trust.authority(), until, List.of(new HostPort("127.0.0.1", 1)));
        var _ = at.issuing().tokens.add(token.terms(world.trust.authority(), TokenTerms.UNLIMITED), now);
        tokens.add(token);
    }

    void enrol(JoinToken token, String name, Agent at, boolean starts) {
        Agent agent = new Agent(name, token, at.ring());
        agent.passport = ask(at, JoinRequest.of(box.publicKey(), world.clock.millis(), agent.key, name, token));
        agent.live = starts;
        agent.member = starts;
        agent.signers.add(at);
        if (agent.passport != null) {
            agents.add(agent);
        }
    }

    /** Enrols a job with a token of its own. It is no member for long, so the world does not keep it. */
    Agent enrolJob(Agent at) throws IOException {
        JoinToken token = JoinToken.of(
                        TestIssuer.newKey(),
                        world.trust.authority(),
                        TokenTerms.NEVER,
                        List.of(new HostPort("127.0.0.1", 1)))
                .asEphemeral();
        var _ = at.issuing()
                .tokens
                .add(token.terms(world.trust.authority(), TokenTerms.UNLIMITED), world.clock.millis());
        Agent job = new Agent("job", token, at.ring());
        job.passport = ask(at, JoinRequest.of(box.publicKey(), world.clock.millis(), job.key, job.name, token));
        at.issuing().enrolled.removeIf(each -> each.id() == job.key.id());
        return job;
    }

    private List<WorldKeys> keysOf(Predicate<Agent> side) {
        return agents(side.and(each -> each.live)).stream()
                .map(each -> each.keys)
                .toList();
    }

    /** Each of two issuers adds a key, and may start to use it, while the first is cut off from all others. */
    void fork(Agent cutOff, Agent other, boolean uses) {
        for (Agent at : List.of(cutOff, other)) {
            List<WorldKeys> side = keysOf(each -> each.equals(cutOff) == at.equals(cutOff));
            world.advance(Duration.ofSeconds(1));
            KeyStep added = at.keys.take(new KeyStep(KeyStep.Kind.ADD, Rotation.NO_KEY), side, world.clock.millis());
            if (added != null && uses) {
                var _ = at.keys.take(new KeyStep(KeyStep.Kind.USE, added.key()), side, world.clock.millis());
            }
        }
    }

    /** Returns whether the command exits with 0. */
    boolean rotate(Agent at) {
        return at.keys.rotate(keysOf(_ -> true), world.clock.millis());
    }

    /** Runs a real applicant, which asks for the keys if the agent has missed a rotation. */
    private void fetchKeys(Agent agent, Agent at) throws IOException {
        Path file = folder.resolve(agent.id() + ".passport");
        SwarmFile.CREDENTIAL.replace(file, Objects.requireNonNull(agent.passport));
        at.issuing().keys = at.ring();
        KeyRequests requests = new KeyRequests(agent.keys, at.issuing());
        PassportFile passport = new PassportFile(file, world.trust.authorities(), null);
        requests.run(
                new Applicant(agent.key, agent.name, passport, world.trust, new Troubles(), requests, new Random(1)));
    }

    boolean isIncomplete(JoinToken token) {
        return incomplete.contains(Encodings.hex(token.key().id()));
    }

    boolean redeems(JoinToken token, Agent at) {
        return ask(at, JoinRequest.of(box.publicKey(), world.clock.millis(), TestIssuer.newKey(), "new", token))
                != null;
    }

    /** Returns the passport that comes with the swarm's keys, or null if those are refused. */
    @Nullable
    Credential renewal(Agent agent, Agent at) {
        Credential held = Objects.requireNonNull(agent.passport);
        return ask(at, JoinRequest.of(box.publicKey(), world.clock.millis(), agent.key, agent.name, held));
    }

    private @Nullable Credential ask(Agent at, JoinRequest request) {
        Bytes response = at.issuing().deliver(request.encode());
        return response != null
                        && new JoinSeal(box.publicKey(), request.key())
                                        .open(response, box, world.trust.authority()::equals)
                                instanceof JoinResponse.Granted granted
                ? granted.grant().credential()
                : null;
    }

    void restart(Agent agent, Agent at) throws IOException {
        fetchKeys(agent, at);
        Credential renewed = renewal(agent, at);
        if (renewed != null) {
            agent.live = true;
            agent.member = true;
            if (agent.issuer == null) { // an issuer signs its own
                agent.passport = renewed;
                agent.signers.add(at);
            }
        }
    }

    void delegate(Agent agent, int days) throws IOException {
        if (agent.issuer == null) {
            agent.issuer = new TestIssuer(world, folder, agent.key);
            agent.issuer.mayReturn = passport -> history.mayReturn(passport, this::enrolments);
        }
        agent.issuing().delegate("fleet", days);
        signed.add(Objects.requireNonNull(agent.issuing().delegation.current()));
    }

    void lapse(Agent issuer) throws IOException {
        delegate(issuer, 1);
        world.advanceDays(1);
    }

    void retire(Agent issuer, Agent at) throws IOException {
        signed.add(read(at).retire(issuer.id(), world.authority));
        issuer.retired = true;
    }

    /** Returns whether the command exits with 0. */
    boolean expel(String word, Agent at) throws IOException {
        Expulsion plan = new Expulsion(read(at), List.of(word), List.of(), List.of());
        for (String token : plan.tokens()) {
            var _ = at.issuing().tokens.delete(HexFormat.fromHexDigitsToLong(token), world.clock.millis());
        }
        gossip();
        var _ = plan.addSpares(read(at));
        for (Agent agent : agents(each -> plan.ids().contains(each.id()))) {
            world.revoked.add(agent.key.publicKey());
            agent.live = false;
        }
        return plan.doubt().isEmpty();
    }

    void publishLog(Agent issuer) {
        List<Enrollee> all = issuer.issuing().enrolled;
        int dropped = Math.max(0, all.size() - logMax);
        for (Enrollee line : all.subList(0, dropped)) {
            incomplete.add(Encodings.hex(line.token()));
            for (Agent agent : agents(each -> each.key.id() == line.id())) {
                agent.logged = false;
                agent.loggedInTime = false;
            }
        }
        issuer.log = List.copyOf(all.subList(dropped, all.size()));
        for (Agent agent : agents(each -> issuer.log.stream().anyMatch(line -> line.id() == each.key.id()))) {
            agent.logged = true;
            agent.loggedInTime |= !issuer.retired;
        }
    }

    void gossip() throws IOException {
        world.advance(Duration.ofSeconds(1));
        long now = world.clock.millis();
        List<WorldKeys> connected = keysOf(_ -> true);
        connected.forEach(keys -> keys.gossip(connected));
        for (Agent agent : agents(each -> each.live && each.issuer != null)) {
            publishLog(agent);
            agent.issuing().delegation.follow(history);
            agent.confirmed =
                    agents(each -> each.retired).stream().map(Agent::id).toList();
        }
        agents(Agent::admits)
                .forEach(each -> each.reports = each.issuing().tokens.reports(now));
        List<TokenReport> reports = agents.stream()
                .flatMap(each -> each.reports.stream()
                        .filter(report -> each.isListed() || report.token().isDeleted()))
                .toList();
        for (Agent agent : agents(Agent::admits)) {
            agent.issuing().tokens.merge(reports, _ -> false, now);
            agent.reports = agent.issuing().tokens.reports(now);
        }
    }

    private List<EnrolmentDocument> enrolments() {
        List<Long> counted = history.ids("fleet");
        List<Long> revoked = world.revoked.stream().map(OwnerKey::idOf).toList();
        return agents(each -> counted.contains(each.key.id())).stream()
                .flatMap(issuer -> issuer.log.stream()
                        .map(each -> new EnrolmentDocument(
                                Encodings.hex(each.id()),
                                each.name(),
                                "",
                                Encodings.hex(each.token()),
                                issuer.id(),
                                each.millis(),
                                revoked.contains(each.id()),
                                null)))
                .toList();
    }

    private Admissions read(Agent at) {
        List<MemberDocument> members = agents(each -> each.member).stream()
                .map(each -> new MemberDocument(
                        each.id(), each.name, "", "", each.live ? "alive" : "dead", 0, false, null, null, null, null))
                .toList();
        List<IssuerKnowledgeDocument> knowledge = Stream.concat(
                        Stream.of(at), agents(each -> each.issuer != null).stream())
                .distinct()
                .map(each -> new IssuerKnowledgeDocument(each.id(), unexpired(each.reports), each.confirmed))
                .toList();
        return new Admissions(
                members,
                new IssuersDocument(issuers(true), true, issuers(false)),
                new EnrolmentsDocument(enrolments(), !incomplete.isEmpty(), List.copyOf(incomplete), null, knowledge));
    }

    private List<String> unexpired(List<TokenReport> reports) {
        return reports.stream()
                .map(report -> report.token().terms())
                .filter(terms -> world.clock.millis() < terms.untilMillis())
                .map(terms -> Encodings.hex(terms.id()))
                .toList();
    }

    private List<IssuerDocument> issuers(boolean listed) {
        return agents(each -> each.issuer != null && each.isListed() == listed).stream()
                .map(each -> {
                    Delegation last = Objects.requireNonNull(history.latest().get(each.key.id()));
                    return new IssuerDocument(
                            each.id(),
                            each.name,
                            "",
                            each.live,
                            "fleet",
                            last.untilMillis(),
                            SwarmFile.DELEGATION.text(last));
                })
                .toList();
    }

    @Override
    public void close() throws IOException {
        try (Stream<Path> files = Files.walk(folder)) {
            for (Path file : files.toList().reversed()) {
                Files.delete(file);
            }
        }
    }
}
