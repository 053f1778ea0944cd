package io.murmur.client.common;

import java.time.Duration;

/**
 * The part of the swarm that an answer covers. Check {@link #isPartial} before you rely on what an answer lacks.
 *
 * @param agents the number of live agents that it covers, whether or not they match
 * @param missingGroups a lower bound of the number of groups that are lost or did not respond
 * @param isPartial whether the answer may lack agents
 * @param reason why it is partial, such as {@code missing} or {@code cut_off}; empty if it is whole
 * @param age the age of its oldest part, at most
 */
public record Coverage(int agents, int missingGroups, boolean isPartial, String reason, Duration age) {}
