package io.murmur.sidecar.api.http;

import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * A response that waits for the agent without occupying a thread.
 *
 * @param awaited the agent's result
 * @param completion builds the response once that is done or has timed out; it must not block
 */
public record PendingResponse(CompletableFuture<?> awaited, long timeoutSeconds, Supplier<ApiResponse> completion) {}
