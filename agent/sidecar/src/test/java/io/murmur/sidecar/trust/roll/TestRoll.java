package io.murmur.sidecar.trust.roll;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.bls.Bls;
import io.murmur.bls.BlsSecretKey;
import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.wire.Bytes;
import io.murmur.sidecar.trust.authority.RollRequest;
import io.murmur.sidecar.trust.security.OwnerKey;
import io.murmur.voting.census.proof.CensusCertificate;
import io.murmur.voting.census.proof.CensusQuestion;
import io.murmur.voting.census.proof.Place;
import io.murmur.voting.census.proof.Roll;
import io.murmur.voting.proof.Question;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Keys, rolls and certificates that are the same in every run. Agents are numbered from 1. */
public final class TestRoll {
    public static final OwnerKey AUTHORITY = key(0);

    private TestRoll() {}

    public static void assertContains(String text, String... parts) {
        Stream.of(parts).forEach(part -> assertTrue(text.contains(part), () -> part + " is not in: " + text));
    }

    public static OwnerKey key(int number) {
        return OwnerKey.of(
                ByteBuffer.allocate(OwnerKey.SECRET_BYTES).putInt(number).array(), new Hasher());
    }

    public static RollRequest request(int agent) {
        return RollRequest.of(key(agent), "agent-" + agent);
    }

    /** Writes and loads a roll whose agents have these weights. */
    public static Roll write(Path file, OwnerKey authority, int... weights) throws IOException {
        List<RollRow> rows = IntStream.range(0, weights.length)
                .mapToObj(i -> Objects.requireNonNull(RollRow.of(request(i + 1), weights[i])))
                .toList();
        RollFile.write(file, rows, authority);
        return RollFile.read(file, authority.publicKey());
    }

    public static CensusQuestion question(Roll roll) {
        return new CensusQuestion(
                roll.header(), key(1).id(), 7, new Question("roll out v2", Question.YES_OR_NO, 1_800_000_000_000L));
    }

    public static Place place(Roll roll, int agent) {
        return Objects.requireNonNull(roll.placeOf(key(agent).id()));
    }

    /** Returns a certificate in which some agents accept {@link #question}. */
    public static CensusCertificate certificate(Roll roll, int... agents) {
        Hash subject = CensusQuestion.subject(question(roll).id(new Hasher()), 1, new Hasher());
        BitSet places = new BitSet();
        List<Bytes> ballots = new ArrayList<>();
        for (int agent : agents) {
            places.set(place(roll, agent).index());
            ballots.add(BlsSecretKey.derive(key(agent).secret()).sign(subject));
        }
        return CensusCertificate.of(question(roll), 1, places, Objects.requireNonNull(Bls.add(ballots)));
    }
}
