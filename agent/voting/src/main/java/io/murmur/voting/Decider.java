package io.murmur.voting;

import io.murmur.voting.census.CensusHost;
import io.murmur.voting.census.Censuses;
import org.jspecify.annotations.Nullable;

/** A protocol extension that can take part in decisions and censuses. */
public interface Decider {
    VotingProtocols voting();

    /** Returns the agent's voting component, or null if the swarm has no authority to appoint voters. */
    default @Nullable Decisions decisions() {
        return voting().decisions();
    }

    /** Lets the agent take part in censuses. Called at most once, before or after its start. */
    default void enableCensuses(CensusHost host) {
        voting().enableCensuses(host);
    }

    /** Returns the agent's censuses, or null if they are not enabled. */
    default @Nullable Censuses censuses() {
        return voting().censuses();
    }
}
