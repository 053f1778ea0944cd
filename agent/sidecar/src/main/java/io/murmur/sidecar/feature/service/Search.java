package io.murmur.sidecar.feature.service;

import io.murmur.hierarchical.query.facts.Where;
import java.util.List;

/**
 * The options of a lookup.
 *
 * @param where the conditions that the tags of an instance, or else of its agent, must meet
 * @param includeUnhealthy whether to include unhealthy instances
 * @param shuffled whether to shuffle equally near instances
 * @param limit the maximum number of instances
 */
public record Search(List<Where> where, boolean includeUnhealthy, boolean shuffled, int limit) {}
