package io.murmur.sidecar.feature.voting;

import io.murmur.protocol.host.Lifecycle;
import io.murmur.protocol.roster.Member;
import io.murmur.protocol.roster.Status;
import io.murmur.sidecar.host.node.View;
import io.murmur.sidecar.os.health.Trouble;
import io.murmur.sidecar.os.health.Troubles;
import io.murmur.sidecar.trust.security.OwnerKey;
import io.murmur.voting.agreement.VoterSet;
import io.murmur.voting.chain.DecisionView;
import io.murmur.voting.epoch.Epoch;
import io.murmur.voting.epoch.EpochVoter;
import io.murmur.voting.epoch.SignedEpoch;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

/**
 * Reports a trouble while the voters cannot decide: too many are unreachable, or a result is due and no block arrives.
 */
public final class QuorumTrouble {
    /** Long enough for agents that start together to find each other. */
    public static final int UNREACHABLE_SECONDS = 30;

    /** Long enough for several failed rounds. */
    public static final int OVERDUE_SECONDS = 120;

    private static final String REMEDY = ": start or reconnect the voters that are down (`murmur voters`);"
            + " if they are permanently lost, see \"After a lost quorum\" in docs/guides/voting.md";

    private final Troubles troubles;
    private long unreachableSeconds;
    private long overdueSeconds;
    private long height;

    public QuorumTrouble(Troubles troubles) {
        this.troubles = troubles;
    }

    /**
     * Returns whether a voter is a live member, or null if that is unknown.
     *
     * @param member its member as far as it was found
     * @param whole whether the search covered the swarm. In a tree, a member that is dead here may be alive elsewhere
     */
    static @Nullable Boolean reachable(@Nullable Member member, boolean whole) {
        if (member != null && member.status() == Status.SUSPECT) {
            return null; // it may have just died, which would leave an appointment without a quorum
        }
        boolean live = member != null && member.status().live();
        return (live || whole) ? live : null;
    }

    /** Returns whether the reachable voters hold a quorum; null if that depends on the unknown ones. */
    static @Nullable Boolean hasQuorum(Epoch epoch, LongFunction<@Nullable Member> members, boolean whole) {
        long known = 0;
        long unknown = 0;
        for (EpochVoter voter : epoch.voters()) {
            Boolean reachable = reachable(members.apply(OwnerKey.idOf(voter.key())), whole);
            if (reachable == null) {
                unknown += voter.weight();
            } else if (reachable) {
                known += voter.weight();
            }
        }
        VoterSet voters = epoch.voterSet();
        if (voters.isQuorum(known)) {
            return true;
        }
        return voters.isQuorum(known + unknown) ? null : false;
    }

    /** Must be called once a second. It counts ticks rather than time, so a paused agent raises no false alarm. */
    public void tick(View view, DecisionView decisions, long nowMillis) {
        SignedEpoch founding = decisions.currentEpoch();
        if (founding == null || view.lifecycle() != Lifecycle.READY) {
            return;
        }
        Epoch epoch = founding.epoch();
        long latest = decisions.certificates().keySet().stream().reduce(0L, Math::max);
        // Only an operator's request may cost a gather.
        boolean listsAll = view.tree() == null || view.tree().tree().top() == 0;
        boolean isLost = Boolean.FALSE.equals(hasQuorum(epoch, view.roster()::find, listsAll));
        boolean isWaiting = latest == height && isDue(decisions, epoch.voterSet(), nowMillis);
        height = latest;
        unreachableSeconds = isLost ? unreachableSeconds + 1 : 0;
        overdueSeconds = isWaiting ? overdueSeconds + 1 : 0;
        if (unreachableSeconds >= UNREACHABLE_SECONDS) {
            troubles.raise(Trouble.QUORUM, "the reachable voters hold no quorum, so nothing is decided" + REMEDY);
        } else if (overdueSeconds >= OVERDUE_SECONDS) {
            troubles.raise(
                    Trouble.QUORUM,
                    "a result is overdue, so the voters may have lost their quorum, or their clocks differ" + REMEDY);
        } else if (!isLost && !isWaiting) {
            troubles.clear(Trouble.QUORUM, "the voters can decide again");
        }
    }

    private static boolean isDue(DecisionView decisions, VoterSet voters, long nowMillis) {
        return decisions.open().stream().anyMatch(poll -> poll.isDue(voters, nowMillis));
    }
}
