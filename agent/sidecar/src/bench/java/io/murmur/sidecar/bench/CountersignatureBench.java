package io.murmur.sidecar.bench;

import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.wire.Bytes;
import io.murmur.sidecar.trust.security.MlDsa;
import io.murmur.sidecar.trust.security.OwnerKey;
import io.murmur.sidecar.trust.security.PostQuantumKey;
import io.murmur.sidecar.trust.security.VoteSignatures;
import io.murmur.voting.agreement.Block;
import io.murmur.voting.agreement.VoterReport;
import io.murmur.voting.countersign.Attestation;
import io.murmur.voting.countersign.Countersignature;
import io.murmur.voting.countersign.CountersignatureCheck;
import io.murmur.voting.epoch.Epoch;
import io.murmur.voting.epoch.Nominee;
import io.murmur.voting.epoch.WeightRule;
import java.security.SecureRandom;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.Warmup;

/** Measures the check of a block's countersignatures by 5 of 7 voters, from their encoded keys, and one signature. */
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.MICROSECONDS)
@Warmup(iterations = 10, time = 1)
@Measurement(iterations = 10, time = 1)
@Fork(1)
@State(Scope.Thread)
public class CountersignatureBench {

    private final Hasher hasher = new Hasher();
    private final List<OwnerKey> identities = Stream.generate(() -> OwnerKey.generate(new SecureRandom(), hasher))
            .limit(7)
            .toList();
    private final Epoch epoch = Epoch.named(
            null,
            0,
            Hash.ZERO,
            WeightRule.STAKE,
            identities.stream()
                    .map(each -> new Nominee(each.publicKey(), 1, Long.toString(each.id())))
                    .toList(),
            hasher);
    private final List<PostQuantumKey> keys = identities.stream()
            .sorted(Comparator.comparingInt(each -> epoch.voter(each.publicKey())))
            .map(PostQuantumKey::new)
            .toList();
    private final Attestation attestation = new Attestation(
            epoch.hash(),
            0,
            keys.stream()
                    .map(key -> Countersignature.fingerprint(key.publicKey(), hasher))
                    .toList(),
            Bytes.NONE,
            Bytes.NONE);
    private final Block block = Block.of(0, 0, Hash.ZERO, 0, List.of(), VoterReport.NONE, Hash.ZERO, hasher);
    private final List<Countersignature> five = IntStream.range(0, 5)
            .mapToObj(voter -> new Countersignature(
                    voter,
                    keys.get(voter).publicKey(),
                    keys.get(voter).sign(Countersignature.subject(epoch, block, hasher))))
            .toList();
    private final CountersignatureCheck check = new CountersignatureCheck(new VoteSignatures(), MlDsa::verify, hasher);
    private long signed;

    @Benchmark
    public void verifyFiveOfSeven() {
        if (check.verify(epoch, block, five, attestation) != null) {
            throw new IllegalStateException("valid countersignatures were rejected");
        }
    }

    /** The time depends on the subject, so each call signs another. */
    @Benchmark
    public Bytes sign() {
        return keys.getFirst().sign(Hash.of(signed++, 0, 0, 0));
    }
}
