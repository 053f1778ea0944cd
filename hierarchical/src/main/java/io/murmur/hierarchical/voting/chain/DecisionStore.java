package io.murmur.hierarchical.voting.chain;

import io.murmur.protocol.wire.Bytes;
import java.util.Collections;
import java.util.Map;

/** Where a host keeps what an agent must not forget of its votes, even if it crashes. */
public interface DecisionStore {
    /** For an agent that is never started again: nothing has to be kept. */
    DecisionStore FORGETFUL = new DecisionStore() {};

    /** Returns all that is kept, by name. */
    default Map<String, Bytes> kept() {
        return Collections.emptyMap();
    }

    /**
     * Keeps these under their names, all or none. {@link Bytes#NONE} removes what is there.
     *
     * @return whether they are durable now. If not, the agent does not send what depends on them
     */
    default boolean keep(Map<String, Bytes> changes) {
        return true;
    }

    /** Keeps these a little later. Nothing depends on them: the swarm knows them too. */
    default void keepSoon(Map<String, Bytes> changes) {
        boolean _ = keep(changes);
    }
}
