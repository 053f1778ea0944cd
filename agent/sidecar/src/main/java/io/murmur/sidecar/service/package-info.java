/**
 * Service discovery, health checks, tags, and choosing agents for a task.
 *
 * <p>Start with {@link io.murmur.sidecar.service.Services}. It publishes this agent's services through
 * {@code LocalServices}, and looks up those of the swarm in the {@link io.murmur.sidecar.service.Catalogue}.
 */
@NullMarked
package io.murmur.sidecar.service;

import org.jspecify.annotations.NullMarked;
