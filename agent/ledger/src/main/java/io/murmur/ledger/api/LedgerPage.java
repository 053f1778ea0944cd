package io.murmur.ledger.api;

import java.util.List;

/**
 * Keys in order.
 *
 * @param more whether further keys follow
 * @param cursor where a watch begins that misses no later change
 */
public record LedgerPage(List<LedgerValue> values, boolean more, String cursor) {}
