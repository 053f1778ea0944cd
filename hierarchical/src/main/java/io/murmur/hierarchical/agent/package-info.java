/**
 * The entry point of the hierarchical kernel. {@link io.murmur.hierarchical.agent.Hierarchy} receives every input. It
 * routes election messages to the agent's groups, multicast messages to the dissemination, and tree messages to
 * {@link io.murmur.hierarchical.agent.TreeProtocol}.
 */
@NullMarked
package io.murmur.hierarchical.agent;

import org.jspecify.annotations.NullMarked;
