package io.murmur.ledger.api;

import java.time.Duration;

/**
 * An open session.
 *
 * @param owner the name of the agent that opened it
 */
public record LedgerSession(long id, String owner, Duration ttl) {}
