package io.murmur.sidecar.cli.demo;

import io.murmur.config.ConfigReader;
import io.murmur.config.Destinations;
import io.murmur.config.HostPort;
import io.murmur.config.text.ConfigException;
import io.murmur.protocol.agent.Outcome;
import io.murmur.protocol.identity.Passport;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.state.Scope;
import io.murmur.sidecar.api.http.Json;
import io.murmur.sidecar.cli.base.Client;
import io.murmur.sidecar.cli.base.CommandTrace;
import io.murmur.sidecar.cli.base.Failure;
import io.murmur.sidecar.cli.observe.Backends;
import io.murmur.sidecar.cli.observe.Backends.AddressesDocument;
import io.murmur.sidecar.cli.observe.Backends.TracedWrite;
import io.murmur.sidecar.cli.observe.Loopback;
import io.murmur.sidecar.feature.ledger.LedgerDocuments.TransactionResultDocument;
import io.murmur.sidecar.feature.service.ServiceDocuments.InstancesDocument;
import io.murmur.sidecar.feature.service.ServiceDocuments.RegistrationDocument;
import io.murmur.sidecar.feature.voting.DecisionDocuments.VotersDocument;
import io.murmur.sidecar.host.write.Condition;
import io.murmur.sidecar.os.transport.Addresses;
import io.murmur.sidecar.run.Sidecar;
import io.murmur.sidecar.trust.authority.Authority;
import io.murmur.sidecar.trust.authority.SwarmFile;
import io.murmur.sidecar.trust.security.OwnerKey;
import io.murmur.voting.epoch.SignedEpoch;
import io.murmur.voting.epoch.WeightRule;
import io.murmur.voting.factor.FactorRule;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The swarm of {@code murmur dev}: a tree in which every agent serves the API and the ledger, and is a voter. */
final class DevSwarm implements AutoCloseable {
    /** Each agent registers its API under this name, so that a program that knows one address can find all. */
    static final String SERVICE = "murmur-api";

    private static final Duration POLL_INTERVAL = Duration.ofMillis(100);
    private static final Duration PASSPORT_LIFETIME = Duration.ofDays(366);

    /** Goes through the ledger's log, and leaves nothing behind. */
    private static final String PROBE = "{\"steps\": [{\"op\": \"delete\", \"key\": \"murmur-dev-probe\"}]}";

    private static final String TRACED_KEY = "murmur-dev-trace";

    private final List<String> names;
    private final int firstPort;
    private final LocalAgents agents;
    private final Authority authority;
    private final Map<String, String> telemetry;
    private final Consumer<String> warnings;
    private final @Nullable Backends backends;
    private volatile String waitingFor = "the agents to start";

    /**
     * How to reach the swarm.
     *
     * @param quorum how many voters must agree on a choice
     * @param trace the URL of one write's trace, in the first agent's page
     * @param observe null without {@code --observe}
     * @param directory the temporary directory with the agents' data
     * @param authority the file with the public key that verifies decisions
     */
    record SwarmDocument(
            List<AgentDocument> agents,
            int quorum,
            String trace,
            @Nullable AddressesDocument observe,
            String directory,
            String authority) {}

    record AgentDocument(String name, String id, String api, String group) {}

    /**
     * Creates the swarm's directory.
     *
     * @param firstPort the port of the first agent's API, which the others follow; 0 for any free ports
     * @param environment its variables for telemetry apply to every agent
     * @param observe whether to run the {@link Backends}
     */
    DevSwarm(int size, int firstPort, Map<String, String> environment, boolean observe, Consumer<String> warnings)
            throws IOException {
        this.telemetry = new HashMap<>(environment);
        telemetry.keySet().removeIf(name -> !name.startsWith("MURMUR_TELEMETRY_") && !name.startsWith("OTEL_"));
        this.names = LocalAgents.NAMES.subList(0, size);
        this.firstPort = firstPort;
        SecureRandom random = new SecureRandom();
        this.authority = new Authority(OwnerKey.generate(random, new Hasher()), InstantSource.system(), random);
        this.agents = new LocalAgents("murmur-dev");
        this.backends = observe ? new Backends(directory().resolve("observe"), warnings) : null;
        this.warnings = warnings;
        Files.writeString(authorityFile(), authority.publicKeys());
    }

    /** Builds what the first start on a machine needs. */
    void prepare() throws IOException, InterruptedException {
        if (backends != null) {
            backends.prepare();
        }
    }

    /** Returns what {@link #start} is waiting for. */
    String waitingFor() {
        return waitingFor;
    }

    Path directory() {
        return agents.directory();
    }

    /** Starts the agents, and blocks without a timeout until every feature works at each of them. */
    SwarmDocument start() throws IOException, InterruptedException {
        if (backends != null) {
            waitingFor = "Jaeger, the Collector and Prometheus to start";
            backends.start(names.size());
        }
        List<Passport> passports = new ArrayList<>();
        for (String name : names) {
            waitingFor = name + " to start";
            passports.add(startAgent(name));
        }
        TreeCheck tree = new TreeCheck(agents.running());
        await("the tree to settle", tree::isSettled);
        SignedEpoch voters = authority.found(passports, WeightRule.STAKE, FactorRule.NONE, null);
        await("the voters to be published", () -> publish(voters));
        awaitEach("its service to be registered", DevSwarm::register);
        awaitEach("the ledger to accept a write", DevSwarm::isLedgerWritable);
        awaitEach("the voters to be installed", DevSwarm::knowsVoters);
        awaitEach("the services to be listed", this::findsAllAgents);
        awaitEach("readiness", agent -> !client(agent).get("/v1/health/ready").isEmpty());
        await("the tree to count all agents", () -> tree.isSettled() && tree.isCounted());
        List<AgentDocument> described =
                agents.running().stream().map(DevSwarm::describe).toList();
        waitingFor = "a traced write";
        TracedWrite write = tracedWrite(agents.running().getFirst());
        awaitEach(
                "the traced write",
                agent -> !client(agent).get(Client.entry(TRACED_KEY)).isEmpty());
        awaitEach("its deletion", DevSwarm::deleteTracedKey);
        waitingFor = "the first metrics and spans";
        List<String> ids = described.stream().map(AgentDocument::id).toList();
        return new SwarmDocument(
                described,
                names.size() - voters.epoch().failuresTolerated(),
                write.page(),
                backends == null ? null : backends.awaitData(write, ids),
                directory().toString(),
                authorityFile().toString());
    }

    private static TracedWrite tracedWrite(Sidecar agent) {
        CommandTrace trace = CommandTrace.start(Map.of());
        String span = Objects.requireNonNull(trace.headers().get("traceparent")).split("-", -1)[2];
        Instant start = Instant.now();
        client(agent).tracedBy(trace).put(Client.entry(TRACED_KEY), bytes(trace.id()));
        return new TracedWrite(trace.id(), span, start, Instant.now(), address(agent) + "/ui/#/traces/" + trace.id());
    }

    /** A new swarm has no keys. */
    private static boolean deleteTracedKey(Sidecar agent) {
        return agent.node()
                        .writes()
                        .delete(bytes(TRACED_KEY), Scope.SWARM, Condition.NONE)
                        .join()
                instanceof Outcome.Written;
    }

    private Path authorityFile() {
        return directory().resolve("authority.pub");
    }

    /** Starts an agent, and issues its passport. */
    private Passport startAgent(String name) throws IOException, InterruptedException {
        Path data = directory().resolve(name);
        Path file = data.resolve(name + ".passport");
        Sidecar agent = agents.start(
                name,
                settings(name),
                Map.of("security.authority", authorityFile(), "security.passport", file),
                variables(names.indexOf(name)));
        Objects.requireNonNull(agent.api()).enableDevelopment();
        Passport passport =
                authority.issue(SwarmFile.REQUEST.read(data.resolve(name + ".request")), name, 1, PASSPORT_LIFETIME);
        SwarmFile.PASSPORT.replace(file, passport);
        return passport;
    }

    /** Returns the variables for an agent's telemetry, and warns once of those that have no effect. */
    private Map<String, String> variables(int agent) throws IOException {
        Map<String, String> variables =
                backends == null ? new HashMap<>(telemetry) : backends.variables(agent, telemetry);
        try {
            Destinations destinations =
                    ConfigReader.read("settings", "{}", variables).destinations();
            if (agent == 0) {
                Map<String, String> ignored = new TreeMap<>(ConfigReader.unknownVariables(variables));
                ignored.putAll(destinations.ignored());
                ignored.forEach((name, reason) -> warnings.accept("ignoring the variable " + name + ": " + reason));
            }
            if (backends == null && !destinations.prometheus().isEmpty()) {
                // Agents cannot share a port, so they take the following ones.
                HostPort first = HostPort.parse(destinations.prometheus());
                HostPort own = new HostPort(first.host(), first.port() == 0 ? 0 : first.port() + agent);
                variables.put(ConfigReader.variable("telemetry.prometheus"), own.toString());
            }
            return variables;
        } catch (ConfigException | IllegalArgumentException e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    /** Groups are far smaller than in production, so that five agents already make a tree. */
    private String settings(String name) throws IOException {
        List<String> seeds = agents.running().stream()
                .limit(1)
                .map(first -> '"' + Addresses.text(first.node().self().address()) + '"')
                .toList();
        return """
                swarm: {topology: hierarchical}
                agent: {name: %s, bind: "127.0.0.1:0", join: %s}
                security: {envelopeMin: 3}
                tree: {groupMax: %s, groupMin: 2}
                api: {bind: "127.0.0.1:%s"}
                ledger: {bind: "127.0.0.1:%s", founders: %s, replicas: %s}
                """.formatted(
                        name,
                        seeds,
                        Math.max(4, names.size() / 3),
                        firstPort == 0 ? 0 : firstPort + names.indexOf(name),
                        Loopback.freePort(),
                        founders(),
                        founders().size());
    }

    private List<String> founders() {
        return names.subList(0, Math.min(3, names.size()));
    }

    private boolean publish(SignedEpoch voters) {
        client(agents.running().getFirst()).post("/v1/epoch", bytes(SwarmFile.FOUNDING.text(voters)));
        return true;
    }

    private static boolean register(Sidecar agent) {
        RegistrationDocument service = new RegistrationDocument(port(agent), null, null, null, null);
        client(agent).put("/v1/services/" + SERVICE, Json.bytes(service), Map.of());
        return true;
    }

    private static boolean isLedgerWritable(Sidecar agent) {
        return Json.read(client(agent).post("/v1/ledger", bytes(PROBE)), TransactionResultDocument.class)
                .committed();
    }

    private static boolean knowsVoters(Sidecar agent) {
        VotersDocument known = Json.read(client(agent).get("/v1/voters"), VotersDocument.class);
        return known.epoch() != null && known.voters().stream().allMatch(voter -> voter.name() != null);
    }

    private boolean findsAllAgents(Sidecar agent) {
        InstancesDocument found = Json.read(client(agent).get("/v1/services/" + SERVICE), InstancesDocument.class);
        return found.instances().size() == names.size();
    }

    private void awaitEach(String what, Predicate<Sidecar> condition) throws InterruptedException {
        for (Sidecar agent : agents.running()) {
            await(what + " at " + agent.node().self().name(), () -> condition.test(agent));
        }
    }

    /** Polls a condition. An error response counts as false, and is kept as the reason for the wait. */
    private void await(String what, BooleanSupplier condition) throws InterruptedException {
        waitingFor = what;
        while (!Thread.interrupted()) {
            try {
                if (condition.getAsBoolean()) {
                    return;
                }
            } catch (Failure e) {
                waitingFor = what + " (" + e.getMessage() + ")";
            }
            LockSupport.parkNanos(POLL_INTERVAL.toNanos());
        }
        throw new InterruptedException();
    }

    private static AgentDocument describe(Sidecar agent) {
        HexFormat hex = HexFormat.of();
        return new AgentDocument(
                agent.node().self().name(),
                hex.toHexDigits(agent.node().self().id()),
                address(agent),
                hex.toHexDigits(TreeCheck.group(agent)));
    }

    static Client client(Sidecar agent) {
        return new Client(address(agent), "", "");
    }

    private static String address(Sidecar agent) {
        return "http://" + LocalAgents.HOST + ":" + port(agent);
    }

    private static int port(Sidecar agent) {
        return Objects.requireNonNull(agent.api()).bound().getPort();
    }

    static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    @Override
    public void close() {
        if (backends != null) {
            backends.close(); // first, because their files are in the agents' directory
        }
        agents.close();
    }
}
