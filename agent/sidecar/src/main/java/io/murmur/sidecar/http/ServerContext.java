package io.murmur.sidecar.http;

import io.murmur.telemetry.RequestSignals;
import org.jspecify.annotations.Nullable;

/**
 * What all connections of one address share.
 *
 * @param bodies the memory for the bodies of requests
 * @param signals watches the requests; null where the agent tells nobody
 */
record ServerContext(
        RouteTable routes,
        RequestGuard gate,
        Access access,
        int bodyBytesMax,
        BodyBudget bodies,
        Watchers watchers,
        RequestThreads answering,
        @Nullable RequestSignals signals) {}
