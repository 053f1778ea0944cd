package io.murmur.voting;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.Scope;
import io.murmur.protocol.testing.Swarm;
import io.murmur.voting.agreement.QuestionOutcome;
import io.murmur.voting.chain.Passports;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Setting all clocks back removes the entries of failed agents from the state. Voting must not depend on them. */
class ClockRepairScenarioTest {
    private static final int ACCEPT = 1;
    private static final int OBSERVER = 4;

    private final DecidingSwarm swarm = new DecidingSwarm(5, 4, 1);

    @BeforeEach
    void exchangeTimes() {
        swarm.swarm().sendTimestamps();
        swarm.run(5);
    }

    private IntStream running() {
        return IntStream.range(0, swarm.swarm().size()).filter(swarm.swarm()::runs);
    }

    private void setClocksBack() {
        running().forEach(agent -> swarm.swarm().clock(agent, -600 * Swarm.SECOND));
        swarm.run(15);
    }

    @Test
    void aNewAgentLearnsTheEpochAndTheResultsThatAFailedVoterPublished() {
        List<Hash> questions = new ArrayList<>();
        for (int block = 0; block < 8; block++) {
            Hash question = swarm.ask(1, "question " + block, 0.1);
            assertTrue(swarm.decide(question, 10));
            questions.add(question);
        }
        swarm.swarm().crash(0);
        setClocksBack();

        swarm.join(1);
        swarm.run(15);

        questions.forEach(question -> assertTrue(swarm.knows(OBSERVER + 1, question)));
    }

    @Test
    void votersThatRestartDecideTheQuestionOfAFailedAuthor() {
        Hash question = swarm.ask(OBSERVER, "roll out v2", 600);
        swarm.run(2);
        swarm.swarm().crash(OBSERVER);
        setClocksBack();

        running().forEach(swarm::restart);
        swarm.run(2);
        swarm.answer(question, ACCEPT, 0, 1, 2);

        assertTrue(swarm.decide(question, 20));
        assertEquals(QuestionOutcome.DECIDED, swarm.result(0, question).outcome());
        assertTrue(swarm.disk(0).readAll().keySet().stream().noneMatch(name -> name.startsWith("dropped/")));
    }

    @Test
    void aRevocationOutlivesTheAgentThatPublishedIt() {
        swarm.revoke(OBSERVER, 9);
        swarm.run(2);
        swarm.swarm().crash(OBSERVER);
        setClocksBack();

        List<Entry> entries = new ArrayList<>();
        swarm.swarm().agent(0).state().forEach(Scope.SWARM, entries::add);
        assertEquals(
                1,
                entries.stream()
                        .filter(entry -> Passports.revocation(entry) != null)
                        .count());
    }
}
