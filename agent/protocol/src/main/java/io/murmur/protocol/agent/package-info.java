/**
 * The agent: entry point of the protocol kernel. A host passes datagrams, timers and commands to
 * {@link io.murmur.protocol.agent.Agent}, each with the current time, and the agent dispatches them to membership,
 * gossip and the write path.
 */
@NullMarked
package io.murmur.protocol.agent;

import org.jspecify.annotations.NullMarked;
