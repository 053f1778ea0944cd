package io.murmur.hierarchical.tree.legacy;

import io.murmur.protocol.host.Event;

/** The swarm has gained its first legacy agent of a kind, or lost its last, as far as this agent knows. */
public record LegacyEvent(LegacyEvidence.Kind kind, boolean present) implements Event.Extended {}
