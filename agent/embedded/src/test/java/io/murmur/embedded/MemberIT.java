package io.murmur.embedded;

import static io.murmur.protocol.testing.Eventually.until;
import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.config.ConfigReader;
import io.murmur.program.Aggregate;
import io.murmur.program.Change;
import io.murmur.program.Context;
import io.murmur.program.Decision;
import io.murmur.program.Program;
import io.murmur.program.Question;
import io.murmur.protocol.identity.Passport;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.roster.Member;
import io.murmur.protocol.roster.Status;
import io.murmur.protocol.testing.Eventually;
import io.murmur.sidecar.os.transport.Addresses;
import io.murmur.sidecar.run.Sidecar;
import io.murmur.sidecar.trust.authority.Authority;
import io.murmur.sidecar.trust.authority.SwarmFile;
import io.murmur.sidecar.trust.security.Keyring;
import io.murmur.sidecar.trust.security.OwnerKey;
import io.murmur.voting.epoch.WeightRule;
import io.murmur.voting.factor.FactorRule;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Two embedded voters are full members of a sidecar's tree. */
@Timeout(300)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class MemberIT {
    private final Agents agents = new Agents();
    private final List<EmbeddedAgent> voters = new ArrayList<>();
    private final Recorder recorder = new Recorder();
    private Sidecar sidecar;

    /** Votes for the last choice, and records its other callbacks. */
    private static final class Recorder implements Program {
        final Queue<String> calls = new ConcurrentLinkedQueue<>();

        @Override
        public void onStart(Context agent) {
            agent.watch("task/");
        }

        @Override
        public void onEntry(Context agent, Change change) {
            calls.add(change.key() + "=" + change.value());
        }

        @Override
        public void onEvent(Context agent, String name, String payload) {
            calls.add("event " + name + " " + payload);
        }

        @Override
        public void onAggregate(Context agent, Aggregate aggregate) {
            calls.add(aggregate.name() + " sums to " + aggregate.sum());
        }

        @Override
        public void onQuestion(Context agent, Question question) {
            if (!agent.vote(question, question.choices().getLast())) {
                questions.add(question);
                agent.every("retry", Duration.ofMillis(200));
            }
        }

        private final List<Question> questions = new ArrayList<>();

        @Override
        public void onTimer(Context agent, String name) {
            questions.removeIf(
                    question -> agent.vote(question, question.choices().getLast()));
        }

        @Override
        public void onDecision(Context agent, Decision decision) {
            calls.add(decision.question().text() + " " + decision.choice());
        }
    }

    @BeforeAll
    void start(@TempDir Path directory) throws Exception {
        SecureRandom random = new SecureRandom();
        Authority authority = new Authority(OwnerKey.generate(random, new Hasher()), InstantSource.system(), random);
        Path trusted = Files.writeString(directory.resolve("authority.pub"), authority.publicKeys());
        String shared = "swarm: {topology: hierarchical}\nsecurity: {authority: '%s'}\n".formatted(trusted);
        String own = "agent: {name: sidecar, bind: '127.0.0.1:0'}\napi: {bind: '127.0.0.1:0'}";
        sidecar = Sidecar.start(
                ConfigReader.read("sidecar.yaml", shared + own, Map.of()),
                Keyring.of("murmur", List.of(agents.key)),
                "test",
                List.of());
        Path file = Files.writeString(directory.resolve("murmur.yaml"), shared);
        List<Passport> passports = new ArrayList<>();
        for (String name : List.of("ada", "ben")) {
            Path data = directory.resolve(name);
            voters.add(agents.start(agents.builder(name)
                    .configuration(file)
                    .seeds(Addresses.text(sidecar.node().self().address()))
                    .dataDirectory(data)
                    .set("security.passport", data.resolve("own.passport").toString())
                    .program(voters.isEmpty() ? recorder : new Recorder())));
            passports.add(authority.issue(
                    SwarmFile.REQUEST.read(data.resolve(name + ".request")), name, 1, Duration.ofDays(30)));
            SwarmFile.PASSPORT.replace(data.resolve("own.passport"), passports.getLast());
        }
        until(() -> voters.stream().map(EmbeddedAgent::health).allMatch(is -> is.ready() && is.members() == 3));
        String founding = SwarmFile.FOUNDING.text(authority.found(passports, WeightRule.STAKE, FactorRule.NONE, null));
        Eventually.read(() -> api("POST", "/v1/epoch", founding), response -> response.statusCode() < 300);
    }

    @AfterAll
    void stop() {
        agents.close();
        sidecar.close();
    }

    private HttpResponse<String> api(String method, String path, String body) throws Exception {
        return agents.request(requireNonNull(sidecar.api()).bound(), method, path, body);
    }

    private void awaitCall(String call) throws Exception {
        Eventually.read(() -> recorder.calls, calls -> calls.contains(call));
    }

    @Test
    void entriesPassInBothDirections() throws Exception {
        until(() -> api("PUT", "/v1/entries/task/in", "sidecar").statusCode() < 300);
        awaitCall("task/in=sidecar");
        until(() -> voters.getLast().call(agent -> agent.put("task/out", "ben")));
        Eventually.read(() -> api("GET", "/v1/entries/task/out", "").body(), body -> body.contains("ben"));
        until(() -> voters.getLast().call(agent -> agent.get("task/in") != null && agent.delete("task/in")));
        awaitCall("task/in=null");
    }

    @Test
    void eventsOfProgramsAndOfTheApiReachTheProgram() throws Exception {
        until(() -> voters.getLast().call(agent -> agent.publish("deploy", "v2")));
        awaitCall("event deploy v2");
        Eventually.read(() -> api("POST", "/v1/events/drain", "now"), response -> response.statusCode() < 300);
        awaitCall("event drain now");
    }

    @Test
    void reportsAddUpWithThoseOfSidecars() throws Exception {
        Eventually.read(() -> api("PUT", "/v1/aggregates/queue/value", "1"), response -> response.statusCode() < 300);
        voters.getFirst().run(agent -> agent.report("queue", 20));
        voters.getLast().run(agent -> agent.report("queue", 300));
        until(() -> {
            voters.getFirst().run(agent -> agent.aggregate("queue"));
            return recorder.calls.contains("queue sums to 321.0");
        });
    }

    @Test
    void programsAskVoteAndLearnTheDecision() throws Exception {
        until(() -> voters.getLast()
                .call(agent -> agent.ask("release?", List.of("no", "yes"), Duration.ofMinutes(5)) != null));
        awaitCall("release? yes");
    }

    @Test
    void aClosedAgentHasLeftRatherThanDied() throws Exception {
        EmbeddedAgent guest = agents.start(
                agents.builder("guest").topology(Topology.HIERARCHICAL).set("agent.leave", "2s"));
        long id = Long.parseUnsignedLong(guest.call(Context::id), 16);
        until(() -> guest.health().ready() && sidecar.node().view().roster().find(id) != null);
        guest.close();
        until(() -> {
            Member member = sidecar.node().view().roster().find(id);
            return member != null && member.status() == Status.LEFT;
        });
        assertEquals("left", guest.health().lifecycle());
        assertTrue(voters.getFirst().health().ready());
    }
}
