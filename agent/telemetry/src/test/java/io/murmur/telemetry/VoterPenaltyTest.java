package io.murmur.telemetry;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.wire.Bytes;
import io.murmur.schema.MurmurMetrics;
import io.murmur.schema.testing.LiveCheck;
import io.murmur.telemetry.trace.DerivedIds;
import io.murmur.telemetry.trace.FollowSettings;
import io.murmur.telemetry.trace.SpanPolicy;
import io.murmur.voting.chain.DecisionView;
import io.murmur.voting.epoch.Epoch;
import io.murmur.voting.epoch.Nominee;
import io.murmur.voting.epoch.SignedEpoch;
import io.murmur.voting.epoch.WeightRule;
import io.murmur.voting.proof.StartedEpoch;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** A voter exports its penalty only under a weight rule with factors. */
class VoterPenaltyTest {
    @RegisterExtension
    final LiveCheck live = new LiveCheck(new DerivedIds());

    private static Epoch named(@Nullable Epoch before, WeightRule rule, int key) {
        Nominee nominee = new Nominee(Bytes.of(new byte[] {(byte) key}), 1, "principal");
        return Epoch.named(before, 0, Hash.ZERO, rule, List.of(nominee), new Hasher());
    }

    private List<Double> penalties(Telemetry telemetry, Epoch epoch) {
        NavigableMap<Integer, StartedEpoch> epochs =
                new TreeMap<>(Map.of(0, new StartedEpoch(new SignedEpoch(epoch, Bytes.NONE), null)));
        telemetry.observeDecisions(() -> new DecisionView(epochs, 0, List.of(), Map.of(), Map.of(), Map.of()));
        return live.metrics().stream()
                .filter(metric -> metric.getName().equals(MurmurMetrics.VOTER_PENALTY.name()))
                .flatMap(metric -> metric.getDoubleGaugeData().getPoints().stream())
                .map(point -> point.getValue())
                .toList();
    }

    @Test
    void aNewcomerRisksThePercentageOfTenure() {
        try (Telemetry telemetry = Telemetry.of(live.openTelemetry(), SpanPolicy.off(), FollowSettings.NONE, 42)) {
            Epoch first = named(null, WeightRule.BALANCED, 1);
            assertEquals(List.of(), penalties(telemetry, first));
            assertEquals(List.of(0.1), penalties(telemetry, named(first, WeightRule.FACTORS, 2)));
        }
    }
}
