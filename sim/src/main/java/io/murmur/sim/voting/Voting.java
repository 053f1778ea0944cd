package io.murmur.sim.voting;

import io.murmur.protocol.host.AgentContext;
import io.murmur.protocol.state.Entry;
import io.murmur.voting.Decisions;
import java.util.List;

/** Lets the agents of a swarm vote, with the keys of {@link IdealSignatures}. */
@FunctionalInterface
public interface Voting {
    /** Returns the voting component of an agent that starts. Every agent has one, to ask and to verify results. */
    Decisions decisions(AgentContext local, int index);

    /** Returns the unsealed entries with which all agents start, if the voters are named before the run. */
    default List<Entry> founding(long seed, long version) {
        return List.of();
    }
}
