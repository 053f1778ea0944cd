package io.murmur.protocol.host;

import io.murmur.protocol.roster.Member;
import io.murmur.protocol.roster.Roster;
import io.murmur.protocol.state.HybridClock;
import io.murmur.protocol.state.Limits;
import io.murmur.protocol.state.State;
import io.murmur.protocol.state.Version;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * An agent's context, for the few components that replace its roster or state. It is a subclass, so that an agent has
 * one such object.
 */
public final class MutableContext extends AgentContext {
    /**
     * Creates the context of an agent that has not started.
     *
     * @param allowance the rate limit on outgoing datagrams
     * @param roster the initial members, including this agent
     * @param clock issues versions; must be ahead of every version that this agent has ever issued
     */
    public MutableContext(
            long id,
            Host host,
            Toolkit tools,
            SeededRandom random,
            SendBudget allowance,
            Roster roster,
            State state,
            HybridClock clock) {
        super(id, host, tools, random, allowance, roster, state, clock);
    }

    /**
     * Moves this agent to another group. The state is left unchanged.
     *
     * @param members the members of the new group, including this agent
     */
    public void changeGroup(long next, Roster members) {
        group = next;
        roster = tools().transitions().share(members);
    }

    /** Applies a claim to the roster. */
    public void applyClaim(Member claim) {
        roster = tools().transitions().apply(roster, claim);
    }

    /** Replaces the roster within the same group. */
    public void roster(Roster next) {
        roster = next;
    }

    /** Removes a long-departed member from the roster. */
    public void forget(long member) {
        roster = roster.without(member);
    }

    /** Sets the members of the flat swarm that is becoming this agent's tree. */
    public void flatRoster(@Nullable Roster members) {
        extras().flatRoster = members;
    }

    public void state(State next) {
        assert next.watermark() >= state.watermark() || next.watermark() == Version.NEVER : "the watermark fell";
        state = next;
    }

    /** Sets the capacity. An agent that is too small for it still stops writing before its room ends. */
    public void capacity(@Nullable Limits swarm) {
        extras().capacity = swarm == null ? null : swarm.within(state.limits().times(Limits.ROOM * 15 / 16));
    }

    /** Limits what gossip shows to a part of the state, or with null ends that. */
    public void gossipedState(@Nullable Supplier<State> part) {
        extras().gossipedState = part;
    }
}
