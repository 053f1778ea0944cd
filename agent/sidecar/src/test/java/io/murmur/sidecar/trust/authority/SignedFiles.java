package io.murmur.sidecar.trust.authority;

import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.wire.Bytes;
import io.murmur.voting.epoch.Epoch;
import io.murmur.voting.epoch.QuorumLevel;
import io.murmur.voting.epoch.Standing;
import io.murmur.voting.epoch.WeightRule;
import io.murmur.voting.proof.Ballot;
import io.murmur.voting.proof.DecisionCodec.Content;
import io.murmur.voting.proof.DecisionProof;
import io.murmur.voting.proof.EquivocationProof;
import io.murmur.voting.proof.Evidence;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;

/** The texts of valid files for {@code murmur verify}, signed by four voters in their second epoch. */
public final class SignedFiles {
    private final SignedRecords signed = new SignedRecords(4);
    private final List<Standing> standings = IntStream.range(0, 4)
            .mapToObj(voter -> new Standing(voter, 1_000, 1_000, 1_000, -1, 0))
            .toList();
    private final Epoch first = signed.epoch(null, WeightRule.STAKE, QuorumLevel.TWO_THIRDS, standings);
    private final Epoch second = signed.epoch(first, WeightRule.STAKE, QuorumLevel.TWO_THIRDS, standings);
    private final DecisionProof proof =
            signed.record(first, List.of(signed.link(first, second)), new int[] {1, 1, 1, 0}, _ -> true);

    /** Returns any content as a block with a valid checksum. */
    public static String armour(String title, byte[] content) {
        return Armour.write(title, Bytes.of(content));
    }

    public String authority() {
        return SwarmFile.AUTHORITY.text(signed.authority());
    }

    public String decision() {
        return SwarmFile.CERTIFICATE.text(proof);
    }

    public String equivocation() {
        Evidence evidence = Objects.requireNonNull(Evidence.of(ballot(1), ballot(2)));
        return SwarmFile.EVIDENCE.text(new EquivocationProof(proof.trail(), evidence));
    }

    private Content ballot(int choice) {
        Hash question = proof.question(new Hasher());
        Bytes signature = signed.voter(2).sign(Ballot.subject(second, question, choice, new Hasher()));
        return new Content.OfBallot(new Ballot(second.number(), 2, question, choice, signature));
    }
}
