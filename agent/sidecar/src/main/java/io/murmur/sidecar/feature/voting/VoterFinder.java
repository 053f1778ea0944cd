package io.murmur.sidecar.feature.voting;

import io.murmur.protocol.roster.Member;
import io.murmur.protocol.wire.Bytes;
import io.murmur.sidecar.api.http.ApiException;
import io.murmur.sidecar.api.http.Encodings;
import io.murmur.sidecar.feature.voting.DecisionDocuments.VoterChangeDocument;
import io.murmur.sidecar.feature.voting.DecisionDocuments.VoterDocument;
import io.murmur.sidecar.feature.voting.DecisionDocuments.VotersDocument;
import io.murmur.sidecar.feature.voting.FactorDocuments.FactorDocument;
import io.murmur.sidecar.feature.voting.FactorDocuments.FactorRuleDocument;
import io.murmur.sidecar.feature.voting.FactorDocuments.FactorScoreDocument;
import io.murmur.sidecar.trust.security.OwnerKey;
import io.murmur.voting.chain.DecisionView;
import io.murmur.voting.epoch.BaseWeights;
import io.murmur.voting.epoch.Epoch;
import io.murmur.voting.epoch.EpochVoter;
import io.murmur.voting.epoch.SignedEpoch;
import io.murmur.voting.epoch.Standing;
import io.murmur.voting.factor.Conduct;
import io.murmur.voting.factor.Factor;
import io.murmur.voting.factor.Term;
import io.murmur.voting.proof.StartedEpoch;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Looks up voters in a {@link DecisionView}, and converts them to documents.
 *
 * @param members the voters of the known epochs by id, as far as they were found
 * @param whole whether a voter that was not found is no member
 */
record VoterFinder(DecisionView view, Map<Long, Member> members, boolean whole) {
    /** Returns the ids of the voters of all known epochs. */
    static List<Long> ids(DecisionView view) {
        return view.epochs().values().stream()
                .flatMap(started -> started.signedEpoch().epoch().voters().stream())
                .map(voter -> OwnerKey.idOf(voter.key()))
                .distinct()
                .toList();
    }

    VotersDocument describe() {
        SignedEpoch founding = view.currentEpoch();
        if (founding == null) {
            return new VotersDocument(null, List.of(), List.of(), null, null);
        }
        Epoch epoch = founding.epoch();
        Conduct conduct = view.conduct(epoch);
        List<Term> terms = epoch.factors().terms();
        List<int[]> measured =
                terms.stream().map(term -> conduct.measure(term.factor())).toList();
        return new VotersDocument(
                QuestionFinder.epoch(view),
                IntStream.range(0, epoch.voters().size())
                        .mapToObj(voter -> voter(
                                epoch.voters().get(voter), terms.isEmpty() ? null : scores(epoch, voter, measured)))
                        .toList(),
                history(),
                QuorumTrouble.hasQuorum(epoch, members::get, whole),
                terms.isEmpty() ? null : rule(epoch));
    }

    private static FactorRuleDocument rule(Epoch epoch) {
        return new FactorRuleDocument(
                epoch.factors().terms().stream()
                        .map(term -> new FactorDocument(term.factor().word(), term.percent(), term.halfLife()))
                        .toList(),
                Math.round(100_000 * BaseWeights.deductible(epoch)) / 1_000.0);
    }

    private static List<FactorScoreDocument> scores(Epoch epoch, int index, List<int[]> measured) {
        EpochVoter voter = epoch.voters().get(index);
        List<FactorScoreDocument> scores = new ArrayList<>();
        for (int term = 0; term < measured.size(); term++) {
            int value = measured.get(term)[index];
            scores.add(new FactorScoreDocument(
                    epoch.factors().terms().get(term).factor().word(),
                    100.0 * voter.standing().scores().get(term) / Factor.FULL,
                    value == Conduct.UNKNOWN || voter.weight() == 0 ? null : 100.0 * value / Factor.FULL));
        }
        return scores;
    }

    private static double stake(Standing standing) {
        return (double) standing.stake() / Standing.FULL;
    }

    private static int percent(int thousandths) {
        return thousandths * 100 / Standing.FULL;
    }

    private static String id(EpochVoter voter) {
        return Encodings.hex(OwnerKey.idOf(voter.key()));
    }

    private @Nullable String name(EpochVoter voter) {
        Member member = members.get(OwnerKey.idOf(voter.key()));
        return member == null ? null : member.name();
    }

    private VoterDocument voter(EpochVoter voter, @Nullable List<FactorScoreDocument> scores) {
        Standing standing = voter.standing();
        boolean isRevoked = standing.backMillis() == Standing.NEVER;
        return new VoterDocument(
                id(voter),
                name(voter),
                voter.weight(),
                stake(standing),
                percent(standing.honesty()),
                percent(standing.presence()),
                standing.isBarred() && !isRevoked ? standing.backMillis() : null,
                isRevoked,
                QuorumTrouble.reachable(members.get(OwnerKey.idOf(voter.key())), whole),
                scores);
    }

    /** Compares each reweighted epoch with its predecessor, which has the same voters. */
    private List<VoterChangeDocument> history() {
        List<VoterChangeDocument> changes = new ArrayList<>();
        Epoch before = null;
        for (StartedEpoch each : view.epochs().values()) {
            Epoch epoch = each.signedEpoch().epoch();
            for (int voter = 0;
                    before != null
                            && epoch.changes() > 0
                            && voter < epoch.voters().size();
                    voter++) {
                VoterChangeDocument change = change(before, epoch, voter);
                if (change != null) {
                    changes.add(change);
                }
            }
            before = epoch;
        }
        return changes.reversed();
    }

    private @Nullable VoterChangeDocument change(Epoch before, Epoch after, int number) {
        EpochVoter voter = after.voters().get(number);
        Standing was = before.voters().get(number).standing();
        Standing is = voter.standing();
        String change = is.backMillis() == was.backMillis()
                ? null
                : is.backMillis() == Standing.NEVER ? "revoked" : is.isBarred() ? "lied" : "back";
        return change == null
                ? null
                : new VoterChangeDocument(id(voter), name(voter), after.millis(), change, stake(was), stake(is));
    }

    /** Returns the public key of the voter with this name or id prefix, or null. Rejects an ambiguous one. */
    @Nullable
    Bytes key(String wanted) throws ApiException {
        SignedEpoch founding = view.currentEpoch();
        List<EpochVoter> voters =
                founding == null ? List.of() : founding.epoch().voters();
        List<EpochVoter> found =
                voters.stream().filter(voter -> wanted.equals(name(voter))).toList();
        if (found.isEmpty()) {
            found = voters.stream()
                    .filter(voter -> id(voter).startsWith(wanted.toLowerCase(Locale.ROOT)))
                    .toList();
        }
        if (found.size() > 1) {
            throw ApiException.badRequest(
                    found.size() + " voters match \"" + wanted + "\": use the id, or a longer prefix of it");
        }
        return found.isEmpty() ? null : found.getFirst().key();
    }
}
