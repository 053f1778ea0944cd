package io.murmur.ledger.api;

import java.util.List;

/**
 * A page of keys, in order.
 *
 * @param more whether more keys follow
 * @param cursor a watch that starts here misses no later change
 */
public record LedgerPage(List<LedgerValue> values, boolean more, String cursor) {}
