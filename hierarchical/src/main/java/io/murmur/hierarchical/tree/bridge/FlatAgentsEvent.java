package io.murmur.hierarchical.tree.bridge;

import io.murmur.protocol.host.Event;

/** The swarm has gained its first flat agent beside a tree, or lost its last, as far as this agent knows. */
public record FlatAgentsEvent(boolean present) implements Event.Extended {}
