package io.murmur.sidecar.feature.voting;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.murmur.sidecar.api.http.Requests;
import io.murmur.sidecar.host.node.Observer;
import io.murmur.sidecar.run.Sidecar;
import io.murmur.sidecar.testing.PlainHttp;
import io.murmur.sidecar.testing.TestAuthority;
import io.murmur.sidecar.testing.TestSwarm;
import io.murmur.sidecar.testing.Topology;
import io.murmur.voting.agreement.QuestionResult;
import io.murmur.voting.proof.Certificate;
import java.io.IOException;
import java.net.http.HttpRequest;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Real voting agents on loopback, each with a store and an API, driven through the command line. */
final class VotingSwarm extends TestSwarm {
    final TestAuthority authority;
    private final int count;
    private String handlers = "";
    private final Object changed = new Object();

    VotingSwarm(Path folder, int agents) {
        this(folder, agents, Topology.FLAT);
    }

    /** Nine agents make a tree of three groups. */
    VotingSwarm(Path folder, int agents, Topology topology) {
        super(topology.settings());
        this.count = agents;
        this.authority = TestAuthority.create(folder);
    }

    /** Sets the handlers of the agents that start from now on. */
    void handlers(String list) {
        handlers = list;
    }

    /** Returns an agent's passport file, which is also where the authority writes it. */
    Path passport(int agent) {
        return authority.file(name(agent), "passport");
    }

    /** Returns the passport requests of the first agents, which must have started. */
    List<Path> requests(int voters) {
        return IntStream.range(0, voters)
                .mapToObj(agent -> authority.file(name(agent), "request"))
                .toList();
    }

    /** Starts the agents that are not running, and waits until all see each other. */
    void startAll() {
        for (int agent = 0; agent < count; agent++) {
            if (find(name(agent)).isEmpty()) {
                start(
                        config(authority.settings(name(agent)), "events: {handlers: [" + handlers + "]}"),
                        new ViewListener());
            }
        }
        awaitMembers();
    }

    /** Publishes the first voter set at one agent, and waits until all have it. */
    void found(int voters) throws Exception {
        startAll();
        succeedAt(0, "found", authority.found(requests(voters)).toString());
        awaitVoters();
    }

    void awaitVoters() throws InterruptedException {
        await(() -> votings().stream().allMatch(voting -> voting.board().view().currentEpoch() != null));
    }

    /** Proposes a question at an agent, and waits until all have it. */
    String ask(int agent, String text) throws InterruptedException {
        String id = succeedAt(agent, "propose", text);
        await(() -> agents().stream()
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

    /** Waits until a condition holds. It is evaluated at each new view, because polling would blur timings. */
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

    /** Returns the running agents. */
    List<Voting> votings() {
        return agents().stream().map(Sidecar::voting).toList();
    }

    Voting voting(int agent) {
        return agent(agent).voting();
    }

    /** Stops an agent as a crash would. */
    void kill(int agent) {
        kill(List.of(agent(agent)));
    }

    /** Returns the body of the response to a GET at an agent. */
    String get(int agent, String path) throws Exception {
        return api(agent).get(path).body().strip();
    }

    Requests api(int agent) {
        return Requests.to(agent(agent));
    }

    /** Posts a body to an agent's API, and returns the status of the response. */
    int post(int agent, String path, String body) throws IOException, InterruptedException {
        return PlainHttp.send(PlainHttp.request(agent(agent), path).POST(HttpRequest.BodyPublishers.ofString(body)));
    }

    /** Runs a command against an agent, asserts that it succeeds, and returns its output. */
    String succeedAt(int agent, String... words) {
        return at(agent, words).assertSuccess();
    }
}
