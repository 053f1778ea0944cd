package io.murmur.ledger.api;

import java.util.List;

/**
 * Held locks, sorted by name.
 *
 * @param more whether others follow the last
 */
public record LockPage(List<LedgerLock> locks, boolean more) {}
