package io.murmur.sidecar.feature.authority;

import io.murmur.protocol.identity.Passport;
import io.murmur.protocol.identity.SignatureCheck;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.state.Kind;
import io.murmur.protocol.state.Scope;
import io.murmur.protocol.wire.Bytes;
import io.murmur.sidecar.feature.admission.PassportAdmission;
import io.murmur.sidecar.feature.voting.Voting;
import io.murmur.sidecar.host.node.Scan;
import io.murmur.sidecar.host.publish.PublishedIndex;
import io.murmur.sidecar.trust.authority.Authorities;
import io.murmur.sidecar.trust.authority.Credential;
import io.murmur.sidecar.trust.authority.OwnPassport;
import io.murmur.sidecar.trust.security.VoteSignatures;
import io.murmur.voting.chain.DecisionNames;
import io.murmur.voting.chain.Passports;
import io.murmur.voting.epoch.SignedEpoch;
import io.murmur.voting.proof.StartedEpoch;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;

/** Finds what an agent holds only with the signature of a former authority. Thread-safe. */
record FormerSignatures(Voting voting, PassportAdmission admission) {
    private static final SignatureCheck SIGNATURES = new VoteSignatures();

    /** Returns the kinds of things that this agent would lose if the former authority were retired. */
    List<String> pending() {
        List<String> pending = new ArrayList<>();
        if (admission.authorities().all().size() > 1) {
            Credential own = Credential.read(admission.credential());
            // An ephemeral passport ends with its token, and that with the former authority.
            if (own != null && !own.isEphemeral() && !isCurrent(own)) {
                pending.add("passport");
            }
            if (!admission.revocations().uncarried(false).isEmpty()) {
                pending.add("revocations");
            }
            if (!epochs().isEmpty()) {
                pending.add("voters");
            }
        }
        return pending;
    }

    boolean isCurrent(Credential credential) {
        Authorities authorities = admission.authorities();
        return Objects.equals(authorities.current(), authorities.signerOf(credential, SIGNATURES));
    }

    /** Returns the voter sets and checkpoints, oldest first. An agent that joins later needs all of them. */
    List<SignedEpoch> epochs() {
        Bytes current = admission.authorities().current();
        return voting.board().view().epochs().values().stream()
                .map(StartedEpoch::signedEpoch)
                .filter(epoch -> epoch.isSigned() && !epoch.isSignedBy(current, SIGNATURES, new Hasher()))
                .toList();
    }

    /** Returns the published passports that are neither revoked nor past their grace period. */
    List<Passport> passports() {
        List<Passport> found = new ArrayList<>();
        Hasher hasher = new Hasher();
        long sinceMillis = System.currentTimeMillis() - OwnPassport.GRACE.toMillis();
        Scan.of(voting.node().view().state().marked()).forEach(entry -> {
            Passport passport = entry.scope() == Scope.SWARM
                            && entry.isOwned()
                            && entry.kind() == Kind.INLINE
                            && PublishedIndex.name(entry.keyBytes()).equals(DecisionNames.PASSPORT)
                    ? Passport.read(Bytes.of(entry.value()))
                    : null;
            if (passport != null
                    && Arrays.equals(entry.keyBytes(), Passports.key(passport.key(), hasher))
                    && passport.untilMillis() > sinceMillis
                    && !admission.revocations().covers(Credential.of(passport))
                    && !isCurrent(Credential.of(passport))) {
                found.add(passport);
            }
        });
        return found;
    }
}
