package io.murmur.hierarchical.gather.query;

import io.murmur.hierarchical.facts.Facts;
import io.murmur.protocol.roster.Roster;
import io.murmur.protocol.state.State;

/**
 * What one agent knows of its group. Immutable.
 *
 * @param group 0 in a flat swarm
 */
public record GroupState(long group, Roster roster, Facts facts, State state) {}
