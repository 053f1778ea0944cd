package io.murmur.protocol.host;

import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.roster.Member;
import io.murmur.protocol.roster.Roster;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.State;
import java.util.List;

/**
 * Computes the next state or roster. Agents that are in sync make identical transitions, so a host of many agents can
 * memoise the results and share them.
 */
public interface Transitions {
    /** Computes every transition, without memoisation. */
    Transitions COMPUTED = new Transitions() {};

    /**
     * Returns {@code before} with these entries applied. It must have judged each of them fresh.
     *
     * @param hasher for hosts that memoise by root hash
     */
    default State apply(State before, List<Entry> fresh, Hasher hasher) {
        return before.apply(fresh);
    }

    /** Returns {@code before} with this claim replacing any claim about the same member. */
    default Roster apply(Roster before, Member claim) {
        return before.with(claim);
    }

    /** Returns a roster that is equal to this one, which other agents probably have too. */
    default Roster share(Roster roster) {
        return roster;
    }
}
