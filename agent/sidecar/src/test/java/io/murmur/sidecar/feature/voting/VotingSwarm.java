package io.murmur.sidecar.feature.voting;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;

import io.murmur.protocol.wire.Bytes;
import io.murmur.sidecar.api.http.Requests;
import io.murmur.sidecar.feature.ledger.LocalLedger.CommandResult;
import io.murmur.sidecar.host.node.Node;
import io.murmur.sidecar.host.node.Observer;
import io.murmur.sidecar.run.Sidecar;
import io.murmur.sidecar.testing.TestSwarm;
import io.murmur.sidecar.testing.Topology;
import io.murmur.sidecar.trust.authority.Authorities;
import io.murmur.voting.agreement.QuestionResult;
import io.murmur.voting.proof.Certificate;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Real voting agents on loopback, each with a store and an API, driven through the command line. */
public final class VotingSwarm implements AutoCloseable {
    private final Path folder;
    private final Topology topology;
    private final TestSwarm swarm = new TestSwarm();
    private final @Nullable Sidecar[] agents;
    private String handlers = "";
    private final Object changed = new Object();

    VotingSwarm(Path folder, int agents) {
        this(folder, agents, Topology.FLAT);
    }

    /** Nine agents make a tree of three groups. */
    VotingSwarm(Path folder, int agents, Topology topology) {
        this.topology = topology;
        this.folder = folder;
        this.agents = new @Nullable Sidecar[agents];

        succeed("ca", "init", "--out=" + folder);
    }

    /** Sets the handlers of the agents that start from now on. */
    void handlers(String list) {
        handlers = list;
    }

    Path authorityFile() {
        return folder.resolve("authority.pub");
    }

    /** Returns the authority's public key. */
    Bytes authority() {
        return Authorities.read(authorityFile().toString()).current();
    }

    private Path store(int agent) {
        return folder.resolve("agent-" + agent);
    }

    /** Returns an agent's passport file, which is also where the authority writes it. */
    Path passport(int agent) {
        return store(agent).resolve("agent-" + agent + ".passport");
    }

    /**
     * Issues passports to the first {@code voters} agents, which must have started, and signs them as the first voter
     * set.
     *
     * @param key the directory of the authority's key
     */
    Path founding(int voters, Path key) {
        String secret = "--key=" + key.resolve("authority.key");
        Path file = key.resolve("founding.epoch");
        List<String> issue = new ArrayList<>(List.of("ca", "issue", "--voter", secret));
        List<String> found = new ArrayList<>(List.of("ca", "found", "--out=" + file, secret));
        for (int agent = 0; agent < voters; agent++) {
            issue.add(store(agent).resolve("agent-" + agent + ".request").toString());
            found.add(passport(agent).toString());
        }
        succeed(issue.toArray(String[]::new));
        succeed(found.toArray(String[]::new));
        return file;
    }

    /** Starts the agents that are not running, and waits until all see each other. */
    void start() throws Exception {
        for (int agent = 0; agent < agents.length; agent++) {
            if (agents[agent] == null) {
                agents[agent] = swarm.start(
                        swarm.config(topology == Topology.TREE ? TestSwarm.TREE : "{}", settings(agent)),
                        new ViewListener());
            }
        }
        if (topology == Topology.TREE) {
            swarm.awaitTree();
        } else {
            await(() -> nodes().stream().allMatch(node -> node.view().roster().live() == agents.length));
        }
    }

    /** Publishes the first voter set at one agent, and waits until all have it. */
    void found(int voters) throws Exception {
        start();
        succeedAt(0, "found", founding(voters, folder).toString());
        await(() -> running().allMatch(each -> each.voting().board().view().currentEpoch() != null));
    }

    /** Proposes a question at an agent, and waits until all have it. */
    String ask(int agent, String text) throws InterruptedException {
        String id = succeedAt(agent, "propose", text);
        await(() -> running()
                .allMatch(each -> each.voting().board().view().open().stream()
                        .anyMatch(poll -> poll.asked().id().hex().equals(id))));
        return id;
    }

    /** Waits until all running agents have the result of a question, and returns it. */
    QuestionResult result(String id) throws InterruptedException {
        await(() -> votings().stream().allMatch(voting -> certificate(voting, id) != null));
        List<QuestionResult> results = votings().stream()
                .map(voting -> certificate(voting, id))
                .filter(Objects::nonNull)
                .flatMap(certificate -> certificate.block().results().stream())
                .filter(result -> result.question().hex().equals(id))
                .distinct()
                .toList();
        assertEquals(1, results.size(), "agents contradict each other");
        return results.getFirst();
    }

    /** Returns the agent's certificate with the result of a question, or null if it has none. */
    static @Nullable Certificate certificate(Voting voting, String id) {
        return voting.board().view().certificates().values().stream()
                .filter(certificate -> certificate.block().results().stream()
                        .anyMatch(result -> result.question().hex().equals(id)))
                .findFirst()
                .orElse(null);
    }

    /** Waits until a condition holds. It is evaluated whenever an agent publishes a new view. */
    void await(BooleanSupplier condition) throws InterruptedException {
        synchronized (changed) {
            while (!condition.getAsBoolean()) {
                changed.wait();
            }
        }
    }

    /** Wakes {@link #await}. */
    private final class ViewListener implements Observer {
        @Override
        public void viewPublished() {
            synchronized (changed) {
                changed.notifyAll();
            }
        }
    }

    private String settings(int agent) {
        return ("{agent: {name: agent-%d}, security: {authority: '%s', passport: '%s'}, store: {dataDir: '%s'},"
                        + " events: {handlers: [%s]}}")
                .formatted(agent, authorityFile(), passport(agent), store(agent), handlers);
    }

    private Stream<Sidecar> running() {
        return Arrays.stream(agents).flatMap(Stream::ofNullable);
    }

    /** Returns the running agents. */
    List<Voting> votings() {
        return running().map(Sidecar::voting).toList();
    }

    List<Node> nodes() {
        return running().map(Sidecar::node).toList();
    }

    Node node(int agent) {
        return voting(agent).node();
    }

    Voting voting(int agent) {
        Sidecar sidecar = agents[agent];
        assertNotNull(sidecar);
        return sidecar.voting();
    }

    /** Stops an agent as a crash would. */
    void kill(int agent) {
        Sidecar sidecar = agents[agent];
        assertNotNull(sidecar);
        sidecar.node().kill();
        swarm.stop(sidecar);
        agents[agent] = null;
    }

    /** Runs a command against an agent. */
    CommandResult command(int agent, String... words) {
        Sidecar sidecar = agents[agent];
        assertNotNull(sidecar);
        assertNotNull(sidecar.api());
        List<String> all = new ArrayList<>(List.of(words));
        all.add("--api=127.0.0.1:" + sidecar.api().bound().getPort());
        return CommandResult.of(all.toArray(String[]::new));
    }

    /** Returns the body of the response to a GET at an agent. */
    String get(int agent, String path) throws Exception {
        return api(agent).get(path).body().strip();
    }

    Requests api(int agent) {
        return Requests.to(Objects.requireNonNull(agents[agent]));
    }

    /** Posts a body to an agent's API, and returns the status of the response. */
    int post(int agent, String path, String body) throws IOException, InterruptedException {
        Sidecar sidecar = agents[agent];
        assertNotNull(sidecar);
        assertNotNull(sidecar.api());
        URI uri = URI.create("http://127.0.0.1:" + sidecar.api().bound().getPort() + path);
        try (HttpClient client = HttpClient.newHttpClient()) {
            HttpRequest request = HttpRequest.newBuilder(uri)
                    .POST(HttpRequest.BodyPublishers.ofString(body))
                    .build();
            return client.send(request, HttpResponse.BodyHandlers.discarding()).statusCode();
        }
    }

    /** Runs a command that needs no agent, asserts that it succeeds, and returns its output. */
    public static String succeed(String... words) {
        return CommandResult.of(words).assertSuccess();
    }

    /** Runs a command against an agent, asserts that it succeeds, and returns its output. */
    String succeedAt(int agent, String... words) {
        return command(agent, words).assertSuccess();
    }

    @Override
    public void close() {
        swarm.close();
    }
}
