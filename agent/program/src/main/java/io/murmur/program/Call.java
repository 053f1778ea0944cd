package io.murmur.program;

import java.time.Duration;

/**
 * A call that this agent has received.
 *
 * @param id unique among this agent's calls, and unrelated to the caller's number
 * @param timeout the time that was left when it arrived
 */
public record Call(long id, Peer from, String request, Duration timeout) {}
