package io.murmur.ledger.api;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * One step of a watch of locks. A watch holds no resources between steps.
 *
 * @param locks the current state of locks that are held, or whose holders have changed
 * @param listed whether the locks that were held at the start have all been delivered
 * @param next requests the next step, which is empty if nothing changes for about a second. It fails with
 *     {@code COMPACTED} if the reader is too far behind, and with {@code UNAVAILABLE} as a {@link LedgerWatch} does
 */
public record LockUpdate(List<LedgerLock> locks, boolean listed, Supplier<CompletableFuture<LockUpdate>> next) {}
