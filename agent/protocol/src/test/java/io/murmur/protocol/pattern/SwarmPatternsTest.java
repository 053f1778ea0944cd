package io.murmur.protocol.pattern;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.function.IntFunction;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Each pattern is found when it is there, told once, and not found where agents act by themselves. */
class SwarmPatternsTest {
    private static final int AGENTS = 100;

    private final Crowd crowd = new Crowd(AGENTS, 1);

    @Test
    void findsAgentsThatWriteTogether() {
        crowd.pass(30_000, 10_000, "mood", agent -> "fine");
        for (int i = 0; i < 5; i++) {
            for (int agent = 0; agent < 20; agent++) {
                crowd.says(agent, "job", agent + " ran " + i);
            }
            crowd.pass(5_000, 10_000, "mood", agent -> "fine");
        }
        assertEquals(List.of(PatternKind.LOCKSTEP), crowd.kinds());
    }

    @Test
    void findsFailuresThatFollowEachOther() {
        for (int i = 0; i < 6; i++) {
            crowd.die(i);
            crowd.pass(5_000);
        }
        assertEquals(List.of(PatternKind.CASCADE), crowd.kinds());
    }

    @Test
    void aPowerCutAndARollingRestartAreNoCascade() {
        for (int i = 0; i < 30; i++) {
            crowd.die(i);
            crowd.pass(100);
        }
        crowd.pass(200_000);
        for (int i = 30; i < AGENTS; i++) {
            crowd.die(i);
            crowd.pass(5_000);
            crowd.comeBack(i);
        }
        assertEquals(List.of(), crowd.kinds());
    }

    @Test
    void findsThatAgentsCameToAgree() {
        crowd.pass(60_000, 10_000, "plan", agent -> "plan " + crowd.random().nextInt(4));
        for (int i = 0; i < AGENTS; i++) {
            int convinced = i;
            crowd.pass(1_000, 10_000, "plan", agent -> "plan " + (agent <= convinced ? 0 : agent % 4));
        }
        crowd.pass(60_000, 10_000, "plan", agent -> "plan 0");
        assertEquals(List.of(PatternKind.CONVERGENCE), crowd.kinds());
    }

    @Test
    void findsASplitAndSaysWhenItIsOver() {
        crowd.pass(60_000, 5_000, "version", agent -> "1");
        crowd.pass(300_000, 5_000, "version", agent -> agent % 2 == 0 ? "1" : "2");
        assertEquals(List.of(PatternKind.SPLIT), crowd.kinds());
        assertEquals("version", crowd.current().getFirst().subject());
        for (int i = 0; i < AGENTS; i++) {
            int convinced = i;
            crowd.pass(1_000, 5_000, "version", agent -> agent % 2 == 0 || agent <= convinced ? "1" : "2");
        }
        crowd.pass(120_000);
        assertEquals(
                List.of(PatternKind.SPLIT),
                crowd.ended().stream().map(Pattern::kind).toList());
        assertEquals(List.of(), crowd.current());
    }

    @Test
    void findsAnAgentUnlikeTheOthers() {
        IntFunction<String> load =
                agent -> String.valueOf(50 + 10 * crowd.random().nextGaussian() + (agent == 7 ? 900 : 0));
        crowd.pass(60_000, 5_000, "load", load);
        assertEquals(List.of(new Pattern(PatternKind.ANOMALY, "load", 1, Crowd.id(7))), crowd.began());
    }

    @Test
    void findsAHerd() {
        crowd.pass(60_000, 10_000, "server", agent -> "server " + crowd.random().nextInt(10));
        crowd.pass(60_000, 3_000, "server", agent -> "server 4");
        assertEquals(List.of(PatternKind.HERDING), crowd.kinds());
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 3, 10, 1_000})
    void raisesNoFalseAlarmAmongFewAgents(int opinions) {
        staysCalm(opinions, 3);
    }

    @Tag("campaign")
    @ParameterizedTest
    @ValueSource(ints = {2, 3, 10, 1_000})
    void raisesNoFalseAlarmInAHundredRuns(int opinions) {
        staysCalm(opinions, 25);
    }

    /** Agents write and change their minds by themselves, and now and then one dies. Each run has more of them. */
    private static void staysCalm(int opinions, int runs) {
        for (int seed = 0; seed < runs; seed++) {
            Crowd calm = new Crowd(4 * (5 + seed), seed);
            for (int i = 0; i < 5; i++) {
                calm.pass(
                        60_000,
                        200 << i,
                        "topic",
                        agent -> String.valueOf(calm.random().nextInt(opinions)));
                calm.die(i);
            }
            assertEquals(List.of(), calm.began(), "seed " + seed);
        }
    }
}
