package io.murmur.hierarchical.voting.chain;

import io.murmur.protocol.wire.Bytes;
import java.util.Map;

/** Where a host keeps what an agent must not forget of its votes, even if it crashes. */
public interface DecisionStore {
    /** Returns all that is kept, by name. */
    Map<String, Bytes> kept();

    /**
     * Keeps these under their names, all or none. {@link Bytes#NONE} removes what is there.
     *
     * @return whether they are durable now. If not, the agent does not send what depends on them
     */
    boolean keep(Map<String, Bytes> changes);

    /** Keeps these a little later. Nothing depends on them: the swarm knows them too. */
    default void keepSoon(Map<String, Bytes> changes) {
        boolean _ = keep(changes);
    }
}
