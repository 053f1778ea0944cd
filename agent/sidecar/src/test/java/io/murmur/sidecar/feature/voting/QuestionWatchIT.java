package io.murmur.sidecar.feature.voting;

import static io.murmur.sidecar.api.http.Requests.assertProblem;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.murmur.sidecar.api.http.Events;
import io.murmur.sidecar.api.http.Requests;
import io.murmur.sidecar.feature.voting.DecisionDocuments.QuestionDocument;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(120)
class QuestionWatchIT {
    private static final String WATCH = "/v1/questions-watch";

    private static String next(Events events) throws IOException {
        QuestionDocument question = events.next("question", QuestionDocument.class);
        return question.id() + " " + question.status();
    }

    @Test
    void eachQuestionIsSentOnceWhileOpenAndOnceWithItsResult(@TempDir Path folder) throws Exception {
        try (VotingSwarm swarm = new VotingSwarm(folder, 4)) {
            swarm.found(4);
            Requests api = swarm.api(3);
            String first = swarm.ask(0, "roll out v2");
            String second;
            try (Events all = api.events(WATCH, null);
                    Events one = api.events(WATCH + "?question=" + first.substring(0, 12), null)) {
                assertEquals(first + " open", next(all));
                assertEquals("ready", all.next().name());
                second = swarm.ask(1, "roll out v3");
                assertEquals(second + " open", next(all));
                for (int voter = 0; voter < 3; voter++) {
                    swarm.succeedAt(voter, "vote", first, "accept");
                }
                assertEquals(first + " decided", next(all));

                assertEquals(first + " open", next(one));
                assertEquals("ready", one.next().name());
                assertEquals(
                        "accept", one.next("question", QuestionDocument.class).choice());
            }
            try (Events all = api.events(WATCH, null);
                    Events one = api.events(WATCH + "?question=" + first, null)) {
                assertEquals(first + " decided", next(one));
                assertEquals("ready", one.next().name());
                assertEquals(second + " open", next(all), "an earlier result is not part of the state");
                assertEquals("ready", all.next().name());
                assertEquals(
                        second.substring(0, 12) + "  roll out v3: open",
                        swarm.succeedAt(3, "questions", "--watch", "--count=1"));
                swarm.succeedAt(1, "cancel", second);
                assertEquals(second + " cancelled", next(all));
            }
            assertProblem(400, api.get(WATCH + "?question=v2"));
        }
    }
}
