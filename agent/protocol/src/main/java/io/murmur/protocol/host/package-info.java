/**
 * The interface between an agent and the program that runs it. An agent owns no thread, clock, socket, random source or
 * disk. The host passes it each input with the current time, and the agent performs all effects through its
 * {@link io.murmur.protocol.host.Host}. The sidecar is a host with real sockets and clocks; the simulator is one with a
 * virtual network and virtual time. {@link io.murmur.protocol.host.AgentContext} is the state that an agent's
 * components share.
 */
@NullMarked
package io.murmur.protocol.host;

import org.jspecify.annotations.NullMarked;
