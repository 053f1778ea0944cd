package io.murmur.sim.scenario;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.murmur.sim.decide.DecisionsPlan;
import io.murmur.sim.decide.DecisionsResult;
import io.murmur.sim.decide.DecisionsRun;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Honest agents get a post-quantum certificate exactly if the honest voters are a quorum. */
class CountersignScenarioTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            countersign: {}                                                                       | 8
            countersign: {silent: v0, forge: v1}                                                  | 6
            countersign: {silent: v0, forge: [v1, v2]}                                            | 0
            countersign: {silent: v0, forge: v1}, faults: [{kind: loss, share: 0.3}]              | 6
            countersign: {silent: v0, forge: v1}, faults: [{kind: crash, agents: v2}]             | 0
            countersign: {forge: v0}, faults: [{kind: replace, agents: [v1, v2, v3, o0], at: 1s}] | 7
            """)
    void agentsGetACertificateOrNameTheMissingVoters(String keys, int certificates) {
        DecisionsPlan plan =
                Objects.requireNonNull(DecisionsScenarioReader.parse("mine.yaml", "{agents: 7, " + keys + "}", null));
        DecisionsResult result = DecisionsRun.of(plan);
        assertEquals(List.of(), result.violations());
        assertEquals(certificates, result.countersigned());
    }
}
