package io.murmur.sidecar.cli.voting;

import io.murmur.sidecar.cli.kv.VerifyProof;
import io.murmur.sidecar.trust.authority.RevocationList;
import io.murmur.sidecar.trust.security.OwnerKey;
import io.murmur.voting.census.proof.CensusCertificate;
import io.murmur.voting.census.proof.Place;
import io.murmur.voting.census.proof.Roll;
import io.murmur.voting.epoch.Epoch;
import io.murmur.voting.proof.Certificate;
import io.murmur.voting.proof.DecisionProof;
import io.murmur.voting.proof.EpochTrail;
import java.util.BitSet;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Recounts a valid certificate without its revoked signers. The authority names voters itself, so issuers do not matter. */
record RevokedSigners(List<RevocationList> lists) {
    static final String REASON = "revoked_signers";
    static final String MESSAGE = "too few of its signers remain without those that are revoked";

    /** @param partial null if revocations were not checked */
    static String conclusion(@Nullable Boolean partial) {
        return partial == null
                ? VerifyProof.UNCHECKED
                : partial ? VerifyProof.PARTIAL : "The signers that are not revoked are a quorum.";
    }

    /**
     * A change of voters needs only one honest signer. Requiring a quorum there would refuse every later decision once
     * one of its signers is revoked.
     */
    boolean leaveQuorum(DecisionProof decision) {
        Epoch epoch = decision.trail().start().epoch();
        long namedMillis = epoch.millis();
        for (EpochTrail.Link link : decision.trail().links()) {
            if (!epoch.voterSet().hasHonest(weight(link.certificate(), epoch, namedMillis))) {
                return false;
            }
            epoch = link.epoch();
        }
        return epoch.voterSet().isQuorum(weight(decision.certificate(), epoch, namedMillis));
    }

    /** A voter that the authority has named after its revocation counts again. */
    private long weight(Certificate certificate, Epoch epoch, long namedMillis) {
        return certificate.precommits().stream()
                .map(vote -> epoch.voters().get(vote.voter()))
                .filter(voter -> lists.stream()
                        .flatMap(list -> Stream.ofNullable(list.revocations().get(OwnerKey.idOf(voter.key()))))
                        .noneMatch(revocation -> revocation.atMillis() > namedMillis))
                .mapToLong(voter -> voter.weight())
                .sum();
    }

    boolean leaveQuorum(CensusCertificate certificate, Roll roll) {
        BitSet signers = certificate.places();
        lists.stream()
                .flatMap(list -> list.revocations().keySet().stream())
                .flatMap(agent -> Stream.ofNullable(roll.placeOf(agent)))
                .map(Place::index)
                .forEach(signers::clear);
        return signers.stream().mapToLong(roll::weight).sum() >= roll.header().quorum();
    }
}
