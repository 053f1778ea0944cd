package io.murmur.hierarchical.tree.election;

import io.murmur.hierarchical.tree.wire.ElectionMessage;
import io.murmur.hierarchical.tree.wire.Electorate;
import io.murmur.hierarchical.tree.wire.Ids;
import io.murmur.hierarchical.tree.wire.Stamp;
import java.util.Arrays;

/**
 * The outcome of a group's first election, for a host that starts all members at the same instant and skips it. Every
 * member must be given the same outcome.
 */
public record ElectedTerm(Configuration configuration, long leader, Ids deputies) {
    private static final long FIRST = 1;

    /** Returns the outcome in which {@code leader} won the first term among members of equal priority. */
    public static ElectedTerm first(Ids members, long leader) {
        Electorate electorate = Electorate.of(members);
        long[] others = electorate.members().without(leader).toArray();
        Ids deputies = Ids.of(Arrays.copyOf(others, Math.min(others.length, ElectionMessage.DEPUTIES_MAX)));
        return new ElectedTerm(new Configuration(new Stamp(FIRST, 1), electorate), leader, deputies);
    }

    /** Puts a member into the state that follows a heartbeat which all members have just acknowledged. */
    void applyTo(ElectionContext context) {
        context.advanceTerm(FIRST);
        context.followed.assume(leader, deputies);
        if (leader == context.id) {
            context.enter(Leader.leased(context));
        } else {
            context.follow();
        }
    }
}
