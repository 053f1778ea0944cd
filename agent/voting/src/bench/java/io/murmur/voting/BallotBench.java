package io.murmur.voting;

import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.testing.TestKey;
import io.murmur.protocol.wire.Bytes;
import io.murmur.voting.epoch.Epoch;
import io.murmur.voting.epoch.Nominee;
import io.murmur.voting.epoch.WeightRule;
import io.murmur.voting.proof.Ballot;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.bouncycastle.math.ec.rfc8032.Ed25519;
import org.bouncycastle.math.ec.rfc8032.Ed25519.PublicPoint;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.Warmup;

/** Measures the verification of one ballot with the library that agents use. */
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.MICROSECONDS)
@Warmup(iterations = 3, time = 1)
@Measurement(iterations = 5, time = 1)
@Fork(1)
@State(Scope.Thread)
public class BallotBench {
    private final Hasher hasher = new Hasher();
    private final TestKey voter = new TestKey(1);
    private final Epoch epoch = Epoch.named(
            null, 0, Hash.ZERO, WeightRule.STAKE, List.of(new Nominee(voter.publicKey(), 1, "ann")), hasher);
    private final Bytes signature = voter.sign(Ballot.subject(epoch, Hash.ZERO, 1, hasher));

    private final PublicPoint point = Objects.requireNonNull(
            Ed25519.validatePublicKeyPartialExport(voter.publicKey().toArray(), 0));

    /** Agents cache the voters' keys in this decoded form. */
    @Benchmark
    public boolean verifyABallot() {
        byte[] message = new byte[Hash.BYTES];
        Ballot.subject(epoch, Hash.ZERO, 1, hasher).write(message, 0);
        return Ed25519.verify(signature.toArray(), 0, point, message, 0, message.length);
    }
}
