package io.murmur.sidecar.feature.event;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.config.ConfigDuration;
import io.murmur.config.HandlerSpec;
import io.murmur.config.HandlerTrigger;
import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.testing.Eventually;
import io.murmur.schema.MurmurAttributes.HandlerOutcome;
import io.murmur.telemetry.FeatureSignals;
import io.murmur.voting.chain.VoteOutcome;
import io.murmur.voting.proof.Question;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Real commands that vote on questions. */
@Timeout(60)
class QuestionHandlersTest {
    private static final long NOW = 1_000;

    private final List<HandlerSpec> configured = new CopyOnWriteArrayList<>();
    private final HandlerRuns runs = new HandlerRuns();
    private final Ballots ballots = new Ballots();
    private final QuestionHandlers handlers = new QuestionHandlers(
            () -> configured, runs, () -> FeatureSignals.NONE, InstantSource.fixed(Instant.ofEpochMilli(NOW)));

    @TempDir
    private Path directory = Path.of("");

    /** An electorate that keeps its ballots in memory. */
    private static final class Ballots implements QuestionSource {
        private final List<Unanswered> open = new CopyOnWriteArrayList<>();
        private final Map<String, String> cast = new ConcurrentHashMap<>();
        private volatile boolean isDiskFull;

        @Override
        public String electorate() {
            return "voters";
        }

        @Override
        public List<Unanswered> unanswered() {
            return open.stream()
                    .filter(each -> !cast.containsKey(each.question().text()))
                    .toList();
        }

        @Override
        public VoteOutcome vote(Hash id, int choice) {
            if (isDiskFull) {
                return VoteOutcome.NOT_SAVED;
            }
            open.stream()
                    .filter(each -> each.id().equals(id))
                    .map(Unanswered::question)
                    .forEach(question ->
                            cast.put(question.text(), question.choices().get(choice - 1)));
            return VoteOutcome.CAST;
        }
    }

    @BeforeEach
    void addSource() {
        handlers.add(ballots);
    }

    @AfterEach
    void close() {
        handlers.close();
    }

    private void handler(String prefix, String within, String script) {
        List<String> run = List.of("sh", "-c", "cd '" + directory + "'; " + script);
        configured.add(new HandlerSpec(HandlerTrigger.QUESTION, prefix, run, ConfigDuration.parse(within)));
    }

    private void ask(String text, String... choices) {
        ask(new Question(text, choices.length == 0 ? Question.YES_OR_NO : List.of(choices), NOW + 1));
    }

    private void ask(Question question) {
        ballots.open.add(
                new QuestionSource.Unanswered(Question.id(new byte[0], question.encode(), new Hasher()), question, 7));
    }

    private void tick() {
        handlers.tick();
        Eventually.until(handlers::isIdle);
    }

    @Test
    void theExitCodeSelectsAChoiceAndOnlyZeroAccepts() {
        handler("", "30s", "exit ${MURMUR_TEXT%% *}");
        ask("0");
        ask("1");
        ask("2");
        ask("3 colours", "red", "green", "blue", "grey");
        ask("1 reordered", "reject", "accept");
        ask("0 reordered", "later", "accept");
        tick();
        assertEquals(
                Map.of(
                        "0",
                        "accept",
                        "1",
                        "reject",
                        "2",
                        "abstain",
                        "3 colours",
                        "grey",
                        "1 reordered",
                        "reject",
                        "0 reordered",
                        "accept"),
                ballots.cast);
        assertEquals(6, runs.counts().get(HandlerOutcome.SUCCEEDED));
    }

    @Test
    void aFailedRunCastsNoVoteAndIsNotRepeated() {
        handler("code", "30s", "exit 3");
        handler("signal", "30s", "kill -KILL $$");
        handler("slow", "50ms", "sleep 300");
        configured.add(new HandlerSpec(
                HandlerTrigger.QUESTION, "", List.of(directory + "/missing"), ConfigDuration.parse("30s")));
        List.of("code", "signal", "slow" + "\1".repeat(4_000), "other").forEach(this::ask);
        tick();
        tick();
        assertEquals(Map.of(), ballots.cast);
        assertEquals(4, runs.counts().get(HandlerOutcome.FAILED));
    }

    @Test
    void aCommandReceivesTheQuestionAsText() throws IOException {
        handler("", "30s", "cat > input; printf %s \"$MURMUR_TEXT|$MURMUR_CHOICE1\" > variables");
        ask("größe $(touch harm) 100%", "ja", "nö");
        tick();
        assertEquals("größe $(touch harm) 100%|nö", Files.readString(directory.resolve("variables")));
        String input = Files.readString(directory.resolve("input"));
        assertTrue(
                input.endsWith("\"text\":\"größe $(touch harm) 100%\",\"choice0\":\"ja\",\"choice1\":\"nö\"}"), input);
    }

    @Test
    void aQuestionThatEndsOrIsAnsweredBeforeItsTurnIsSkipped() throws IOException {
        handler("", "30s", "echo $MURMUR_TEXT >> log; until [ -e go ]; do sleep 0.01; done");
        ask(new Question("expired", Question.YES_OR_NO, NOW));
        List.of("first", "answered", "last").forEach(this::ask);
        handlers.tick();
        ballots.cast.put("answered", "reject");
        Files.createFile(directory.resolve("go"));
        tick();
        assertEquals("first\nlast\n", Files.readString(directory.resolve("log")));
    }

    @Test
    void aBallotThatWasNotPersistedIsCastAgainWithoutAnotherRun() {
        handler("", "30s", "exit 1");
        ballots.isDiskFull = true;
        ask("deploy");
        tick();
        tick();
        ballots.isDiskFull = false;
        tick();
        assertEquals(Map.of("deploy", "reject"), ballots.cast);
        assertEquals(1, runs.counts().get(HandlerOutcome.SUCCEEDED));
    }

    @Test
    void aReloadHandsARunningQuestionToTheNewHandler() {
        handler("", "1h", "touch running; sleep 300");
        ask("deploy");
        handlers.tick();
        Eventually.until(() -> Files.exists(directory.resolve("running")));
        configured.clear();
        handler("", "30s", "exit 1");
        tick();
        tick();
        assertEquals(Map.of("deploy", "reject"), ballots.cast);
    }
}
