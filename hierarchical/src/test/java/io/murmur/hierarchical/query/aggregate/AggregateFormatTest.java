package io.murmur.hierarchical.query.aggregate;

import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.murmur.hierarchical.query.aggregate.publish.PublishedTotal;
import io.murmur.hierarchical.query.facts.Readings;
import io.murmur.hierarchical.query.gather.Coverage;
import io.murmur.hierarchical.query.summary.Reading;
import io.murmur.hierarchical.query.summary.Sample;
import io.murmur.hierarchical.query.summary.Shape;
import io.murmur.hierarchical.query.summary.Stats;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.Limits;
import io.murmur.protocol.state.Origin;
import io.murmur.protocol.state.Scope;
import io.murmur.protocol.state.State;
import io.murmur.protocol.testing.Swarm;
import io.murmur.protocol.wire.Bytes;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** The bytes that release 0.3 writes for aggregates stay readable, and truncated ones are ignored. */
class AggregateFormatTest {
    private static final HexFormat HEX = HexFormat.of();
    private static final Definition DEFINITION = new Definition(ReportingTree.NAME, Shape.top(1), true);
    private static final long MILLIS = 1_700_000_030_000L;

    /** A published result whose total has a proof. Its signatures are those of {@link Seals}. */
    private static final String RESULT = """
        010004010101010000018bcfe5dd3000000002000000010000000000000000000000000200000000000000000000000000000005
        fffffffffffffff9000000000000000c3c6ef372fe94f82a000000000000000c01005408018bcfe5a48c00003c6ef372fe94f82a
        040021001500013c6ef372fe94f82a00000000000000006d75726d75722f72656164696e6773010100086469736b207573650000
        0000000000000c8504769c7cb6f91f01010a224452fe89872a8c91ad6d832d19ba5a02b426cdca0607a084626d82063033000000
        01fffffffffffffffffffffffffffffff9fffffffffffffff9fffffffffffffff99e3779b97f4a7c150000018bcfe5a874000000
        0200e7d7b3ab6c09c08dfaa6b3894b6d2c4ab1e473a5a23f095a63c8b6a1d1ce242d000000020000000000000000000000000000
        0005fffffffffffffff9000000000000000c73eb12837b5b5268a7862fbda8e985f1afe6699fac9de5de9d76c06649a589f90060
        77fa48c899be867b0000000000000000000000000000000000000000000000000000000000000000000000000000000000000000
        0000000000000000000000000000000000000000000000000000000000000000000000000000000000000000
        """;

    private final Hasher hasher = new Hasher();

    private @Nullable PublishedTotal find(byte[] value) {
        Entry entry = Entry.put(
                new Origin(1, 1, Scope.SWARM),
                AggregateKey.RESULT.of(DEFINITION.name()).toArray(),
                value,
                hasher);
        return PublishedTotal.find(State.empty(Limits.DEFAULT).apply(List.of(entry)), DEFINITION, MILLIS, hasher);
    }

    @Test
    void keysAndDefinitionsKeepTheirBytes() {
        Definition definition = new Definition("a", Shape.top(3), true);
        assertEquals("00040161", HEX.formatHex(definition.key().toArray()));
        assertEquals("01010301", HEX.formatHex(definition.value().toArray()));
        assertEquals("00040261", HEX.formatHex(AggregateKey.RESULT.of("a").toArray()));
    }

    @Test
    void readingsKeepTheirBytes() {
        Bytes readings = Readings.NONE.with("a", Reading.ofMillionths(2)).encode();
        assertEquals("0101000161000000000000000002", HEX.formatHex(readings.toArray()));
        for (int length = 0; length < readings.length(); length++) {
            assertEquals(Readings.NONE, Readings.decode(readings.part(0, length)));
        }
    }

    @Test
    void aStoredResultStillVerifies() {
        byte[] value = HEX.parseHex(RESULT.replace("\n", ""));
        PublishedTotal found = requireNonNull(find(value));
        assertEquals(Coverage.ofGroup(2), found.coverage());
        assertEquals(Stats.of(-7).plus(Stats.of(12)), found.total().summary().stats());
        assertEquals(
                new TotalVerifier.Verdict.Valid(new Sample(Swarm.member(1).id(), Reading.ofMillionths(12))),
                ReportingTree.verifier(DEFINITION).verify(found.total()));
        for (int length = 0; length < value.length; length++) {
            assertNull(find(Arrays.copyOf(value, length)));
        }
    }
}
