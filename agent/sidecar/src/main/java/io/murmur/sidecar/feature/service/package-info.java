/**
 * Service discovery, health checks, tags, and choosing agents for a task.
 *
 * <p>Start with {@link io.murmur.sidecar.feature.service.Registrations}, which publishes this agent's services and tags, and
 * {@link io.murmur.sidecar.feature.service.Services}, which looks up those of the swarm.
 */
@NullMarked
package io.murmur.sidecar.feature.service;

import org.jspecify.annotations.NullMarked;
