package io.murmur.sidecar.host.node;

import io.murmur.config.Config;
import io.murmur.hierarchical.tree.model.KnownTree;
import io.murmur.protocol.agent.Agent;
import io.murmur.protocol.host.Extension;
import io.murmur.protocol.host.ValueInterner;
import io.murmur.sidecar.host.store.Store;

/** The protocols that run in an agent beside gossip. A feature can add its own, and observe their state. */
@FunctionalInterface
public interface Protocols {
    /** Those of the configured topology. */
    Protocols BASIC = (config, store) ->
            local -> config.factory().extension(local, KnownTree.NONE, store.elections(), ValueInterner.NONE, null);

    Extension.Factory extension(Config config, Store store);

    /** Called on the event loop after each batch of inputs, before the {@link View} is published. */
    default void publish(Agent agent) {}
}
