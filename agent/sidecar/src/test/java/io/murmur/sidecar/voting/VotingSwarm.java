package io.murmur.sidecar.voting;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;

import io.murmur.config.ConfigReader;
import io.murmur.hierarchical.voting.agreement.QuestionResult;
import io.murmur.hierarchical.voting.proof.Certificate;
import io.murmur.protocol.wire.Bytes;
import io.murmur.sidecar.authority.AuthorityKey;
import io.murmur.sidecar.cli.Murmur;
import io.murmur.sidecar.node.Node;
import io.murmur.sidecar.node.Observer;
import io.murmur.sidecar.run.Sidecar;
import io.murmur.sidecar.security.Keyring;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Real agents on loopback that vote, each with a disk and an API. They are asked by the commands that people use. */
public final class VotingSwarm implements AutoCloseable {
    private final Path folder;
    private final Keyring keyring = Keyring.of("murmur", List.of(Keyring.generate(new SecureRandom())));
    private final @Nullable Sidecar[] agents;
    private final Object changed = new Object();

    /** Where each agent is since its first start; 0 before that. */
    private final int[] ports;

    /** What a command said, and how it ended. */
    record Said(int code, String out, String err) {}

    VotingSwarm(Path folder, int agents) {
        this.folder = folder;
        this.agents = new @Nullable Sidecar[agents];
        this.ports = new int[agents];
        succeed("ca", "init", "--out=" + folder);
    }

    Path authorityFile() {
        return folder.resolve("authority.pub");
    }

    /** The public key of the authority. */
    Bytes authority() {
        return AuthorityKey.read(authorityFile().toString());
    }

    private Path store(int agent) {
        return folder.resolve("agent-" + agent);
    }

    /** Where an agent looks for its passport. The authority writes it there, too. */
    Path passport(int agent) {
        return store(agent).resolve("agent-" + agent + ".passport");
    }

    /**
     * Has an authority make the file with the first voters, which are the first agents. They must have started.
     *
     * @param key the folder of the authority's key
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

    /** Starts those that do not run, and waits until they know each other. */
    void start() throws Exception {
        for (int agent = 0; agent < agents.length; agent++) {
            if (agents[agent] == null) {
                agents[agent] = Sidecar.start(
                        ConfigReader.read("test", configuration(agent), Map.of()),
                        keyring,
                        "test",
                        List.of(new Alarm()));
            }
        }
        await(() -> nodes().stream().allMatch(node -> node.view().roster().live() == agents.length));
    }

    /** Has one agent tell the first voters, and waits until all know them. */
    void found(int voters) throws Exception {
        start();
        done(0, "found", founding(voters, folder).toString());
        await(() -> nodes().stream().allMatch(node -> node.decisions().view().founding() != null));
    }

    /** Has an agent ask whether to accept something, and waits until all know the question. */
    String ask(int agent, String text) throws InterruptedException {
        String id = done(agent, "propose", text, "--until=10m");
        await(() -> nodes().stream()
                .allMatch(node -> node.decisions().view().open().stream()
                        .anyMatch(poll -> poll.asked().id().hex().equals(id))));
        return id;
    }

    /** Waits until all agents that run know the result of a question, and returns it. */
    QuestionResult result(String id) throws InterruptedException {
        await(() -> nodes().stream().allMatch(node -> certificate(node, id) != null));
        List<QuestionResult> results = nodes().stream()
                .map(node -> certificate(node, id))
                .filter(Objects::nonNull)
                .flatMap(certificate -> certificate.block().results().stream())
                .filter(result -> result.question().hex().equals(id))
                .distinct()
                .toList();
        assertEquals(1, results.size(), "agents contradict each other");
        return results.getFirst();
    }

    /** The certificate with the result of a question, as an agent knows it; null if it knows none. */
    static @Nullable Certificate certificate(Node node, String id) {
        return node.decisions().view().certificates().values().stream()
                .filter(certificate -> certificate.block().results().stream()
                        .anyMatch(result -> result.question().hex().equals(id)))
                .findFirst()
                .orElse(null);
    }

    /** Waits until something is so. */
    void await(BooleanSupplier condition) throws InterruptedException {
        synchronized (changed) {
            while (!condition.getAsBoolean()) {
                changed.wait();
            }
        }
    }

    /** Wakes a test whenever an agent shows something new. */
    private final class Alarm implements Observer {
        @Override
        public void shown() {
            synchronized (changed) {
                changed.notifyAll();
            }
        }
    }

    private String configuration(int agent) {
        String seed = running()
                .findFirst()
                .map(first -> "127.0.0.1:" + first.node().self().address().port())
                .orElse("");
        return """
            agent:
              name: agent-%d
              bind: 127.0.0.1:%d
              join: [%s]
            api:
              bind: 127.0.0.1:0
            security:
              authority: %s
              passport: %s
            store:
              dataDir: %s
            """.formatted(agent, ports[agent], seed, authorityFile(), passport(agent), store(agent));
    }

    private Stream<Sidecar> running() {
        return Arrays.stream(agents).flatMap(Stream::ofNullable);
    }

    /** The agents that run. */
    List<Node> nodes() {
        return running().map(Sidecar::node).toList();
    }

    Node node(int agent) {
        Sidecar sidecar = agents[agent];
        assertNotNull(sidecar);
        return sidecar.node();
    }

    /** Ends an agent as a crash would. */
    void kill(int agent) {
        Sidecar sidecar = agents[agent];
        assertNotNull(sidecar);
        sidecar.node().kill();
        sidecar.close();
        agents[agent] = null;
    }

    /** Runs a command that asks an agent. */
    Said command(int agent, String... words) {
        Sidecar sidecar = agents[agent];
        assertNotNull(sidecar);
        assertNotNull(sidecar.api());
        List<String> all = new ArrayList<>(List.of(words));
        all.add("--api=127.0.0.1:" + sidecar.api().bound().getPort());
        return run(all.toArray(String[]::new));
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

    /** Runs a command that needs no agent. */
    static Said run(String... words) {
        StringWriter out = new StringWriter();
        StringWriter err = new StringWriter();
        int code = Murmur.run(new PrintWriter(out, true), new PrintWriter(err, true), words);
        return new Said(code, out.toString().strip(), err.toString().strip());
    }

    /** Runs a command that needs no agent and must succeed, and returns what it said. */
    public static String succeed(String... words) {
        Said said = run(words);
        assertEquals(0, said.code(), () -> String.join(" ", words) + ": " + said);
        return said.out();
    }

    /** Runs a command that must succeed, and returns what it said. */
    String done(int agent, String... words) {
        Said said = command(agent, words);
        assertEquals(0, said.code(), () -> String.join(" ", words) + ": " + said);
        return said.out();
    }

    @Override
    public void close() {
        running().toList().forEach(Sidecar::close);
    }
}
