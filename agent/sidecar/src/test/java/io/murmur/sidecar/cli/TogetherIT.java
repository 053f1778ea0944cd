package io.murmur.sidecar.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.config.ConfigReader;
import io.murmur.sidecar.http.ApiServer;
import io.murmur.sidecar.run.Sidecar;
import io.murmur.sidecar.security.Keyring;
import io.murmur.sidecar.testing.Eventually;
import io.murmur.telemetry.vocabulary.Build;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The commands that are about several agents at once. */
@NullMarked
@Timeout(60)
class TogetherIT {
    private static final Keyring KEYRING = Keyring.of("it", List.of(Keyring.generate(new SecureRandom())));
    private static final List<Sidecar> SWARM = new ArrayList<>();

    private final StringWriter out = new StringWriter();
    private final StringWriter err = new StringWriter();

    @BeforeAll
    static void start() throws Exception {
        for (String agent : List.of("ada eu/1 web", "ben eu/2 db", "cleo us/1 web")) {
            String[] said = agent.split(" ", -1);
            String seed = SWARM.isEmpty()
                    ? ""
                    : "127.0.0.1:" + SWARM.getFirst().node().self().address().port();
            String yaml = """
                    agent: {name: %s, zone: %s, tags: {role: %s}, load: true, bind: "127.0.0.1:0", join: [%s]}
                    api: {bind: "127.0.0.1:0"}
                    """.formatted(said[0], said[1], said[2], seed);
            SWARM.add(Sidecar.start(ConfigReader.read("it.yaml", yaml, Map.of()), KEYRING, "test", List.of()));
        }
        Eventually.until(
                () -> SWARM.stream().allMatch(one -> one.node().view().roster().live() == SWARM.size()));

        Eventually.until(() -> SWARM.stream()
                .allMatch(one -> SWARM.stream()
                        .allMatch(other ->
                                one.services().condition(other.node().self().id()) != null)));
    }

    @AfterAll
    static void stop() {
        SWARM.forEach(Sidecar::close);
    }

    private String run(int code, int agent, String... command) {
        ApiServer api = Objects.requireNonNull(SWARM.get(agent).api());
        List<String> words = new ArrayList<>(List.of(command));
        words.addAll(List.of("--api", "127.0.0.1:" + api.bound().getPort()));
        out.getBuffer().setLength(0);
        err.getBuffer().setLength(0);
        assertEquals(
                code,
                Murmur.run(new PrintWriter(out, true), new PrintWriter(err, true), words.toArray(String[]::new)),
                err::toString);
        return out.toString();
    }

    @Test
    void allAgentsChooseTheSameAndSayWhy() {
        String[] wish = {"choose", "2", "--by", "load:3,latency", "--spread", "zone"};
        // a new load may be on its way
        Eventually.until(
                () -> run(0, 0, wish).equals(run(0, 1, wish)) && run(0, 1, wish).equals(run(0, 2, wish)));
        String chosen = run(0, 0, wish);
        List<String> lines = chosen.lines().toList();
        assertTrue(chosen.contains(" eu/") && chosen.contains(" us/"), chosen);
        Matcher why = Pattern.compile("(\\S+) +load (\\S+), latency (\\S+)").matcher(chosen);
        assertTrue(why.find(), chosen);
        double weighted = (3 * Double.parseDouble(why.group(2)) + Double.parseDouble(why.group(3))) / 4;
        assertEquals(weighted, Double.parseDouble(why.group(1)), 0.011, chosen);
        assertEquals("2 of 3 agents", lines.get(3));
        assertTrue(run(1, 0, "choose", "2", "--where", "role=db").contains("\nben "));
        assertTrue(run(0, 0, "choose", "--zone", "us").contains("\ncleo "));
        run(1, 0, "choose", "--by", "beauty");
        assertTrue(err.toString().contains("by must be load, latency or both"), err.toString());
        run(1, 0, "choose", "0");
        assertTrue(err.toString().contains("count must be a number from 1 to 100"), err.toString());
    }

    @Test
    void queriesAreAnsweredByThoseThatAreAsked() {
        String all = run(0, 1, "query", "version", "--within", "20s");
        assertEquals("ada: %1$s\nben: %1$s\ncleo: %1$s\n3 of 3 agents answered\n".formatted(Build.VERSION), all);
        assertTrue(run(0, 1, "query", "load", "--within", "20s", "--where", "role=web", "--where", "role!=db")
                .endsWith("\n2 of 2 agents answered\n"));
        assertEquals("0 of 1 agents answered\n", run(1, 1, "query", "mood", "--within", "20ms", "--zone", "us"));
        run(2, 1, "query", "mood", "--within", "soon");
    }

    @Test
    void eventsAreSentAndWrongWordsRefused() {
        assertTrue(run(0, 0, "event", "deploy", "v1.2", "--where", "role=web").startsWith("deploy sent, version "));
        run(2, 0, "event");
        run(2, 0, "event", "deploy", "--count", "3");
        run(2, 0, "event", "--watch", "deploy", "v1.2");
        run(1, 0, "event", "deploy", "--where", "web");
        assertTrue(err.toString().contains("role=worker"), err.toString());
    }
}
