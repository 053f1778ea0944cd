package io.murmur.hierarchical.tree.election;

import io.murmur.hierarchical.tree.wire.Electorate;
import io.murmur.hierarchical.tree.wire.Ids;
import io.murmur.hierarchical.tree.wire.Slice;
import io.murmur.hierarchical.tree.wire.Stamp;
import java.util.List;

/**
 * The voting members of a group, dead or alive. Any quorum of a configuration intersects any quorum of the next (Ongaro
 * 2014, section 4.1).
 *
 * @param first the initial candidate of a newly founded group, or {@link HardState#NO_MEMBER}
 */
public record Configuration(Stamp stamp, Electorate electorate, long first) {
    /** The configuration of a member that joins an existing group, until the leader sends the real one. */
    public static final Configuration NONE = new Configuration(new Stamp(0, 0), Electorate.NONE);

    /** A configuration without an initial candidate. */
    public Configuration(Stamp stamp, Electorate electorate) {
        this(stamp, electorate, HardState.NO_MEMBER);
    }

    /** Returns a bootstrap configuration. All founders must be given the same members. */
    public static Configuration founding(Ids members) {
        return founding(members, HardState.NO_MEMBER);
    }

    /**
     * Returns a bootstrap configuration in which {@code first} campaigns immediately, so that the group has a leader
     * within a few round trips. Disagreement about {@code first} only delays the election.
     */
    public static Configuration founding(Ids members, long first) {
        return new Configuration(new Stamp(0, 1), Electorate.of(members), first);
    }

    /** Returns the members in ascending order. */
    public Ids members() {
        return electorate.members();
    }

    public boolean contains(long id) {
        return members().contains(id);
    }

    public int quorum() {
        return electorate.quorum();
    }

    /** Returns the slice that {@code relay} must forward to: all of {@code neighbours} except itself. */
    Slice slice(List<Long> neighbours, long relay) {
        Slice slice = Slice.NONE;
        for (long member : neighbours) {
            slice = member == relay ? slice : slice.with(members().indexOf(member), false);
        }
        return slice;
    }

    /** Returns this configuration restamped with a new leader's term. */
    Configuration restamped(long term) {
        return new Configuration(new Stamp(term, stamp.number()), electorate);
    }

    /**
     * Returns the next configuration on the way to {@code wanted}. It always contains {@code leader}. If it adds
     * several members, its quorum is at most {@code responsive}, so that the members known to be alive still form a quorum.
     */
    Configuration towards(Ids wanted, long leader, int responsive) {
        return followedBy(electorate.towards(wanted, leader, responsive));
    }

    Configuration followedBy(Electorate next) {
        return next.equals(electorate) || stamp.number() == Integer.MAX_VALUE
                ? this
                : new Configuration(new Stamp(stamp.term(), stamp.number() + 1), next);
    }
}
