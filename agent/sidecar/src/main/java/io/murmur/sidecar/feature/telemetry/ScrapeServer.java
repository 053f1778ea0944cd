package io.murmur.sidecar.feature.telemetry;

import com.sun.net.httpserver.Authenticator;
import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpPrincipal;
import io.murmur.sidecar.api.http.RequestGuard;
import io.opentelemetry.exporter.prometheus.PrometheusHttpServerBuilder;
import io.opentelemetry.sdk.common.export.MemoryMode;
import io.opentelemetry.sdk.metrics.export.MetricReader;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** Guards the SDK's Prometheus endpoint, which by default has one thread, and answers web pages. */
final class ScrapeServer {
    static final int REQUESTS_MAX = 16;
    private static final long TIMEOUT_SECONDS = 30;

    /** The threads of the open requests, oldest first. An interrupt closes a thread's connection. */
    private final Deque<Thread> open = new ArrayDeque<>();

    private final Supplier<List<String>> hosts;

    ScrapeServer(Supplier<List<String>> hosts) {
        this.hosts = hosts;
    }

    MetricReader start(PrometheusHttpServerBuilder builder) {
        return builder.setMemoryMode(MemoryMode.IMMUTABLE_DATA)
                .setExecutor(Executors.newThreadPerTaskExecutor(request ->
                        Thread.ofPlatform().daemon().name("murmur-scrape").unstarted(() -> serve(request))))
                .setAuthenticator(new HostCheck())
                .build();
    }

    private void serve(Runnable request) {
        Thread thread = Thread.currentThread();
        synchronized (open) {
            if (open.size() == REQUESTS_MAX) { // refusing the newest would let stalled clients block all others
                open.removeFirst().interrupt();
            }
            open.addLast(thread);
        }
        CompletableFuture<Boolean> inTime = new CompletableFuture<>();
        var _ = inTime.orTimeout(TIMEOUT_SECONDS, TimeUnit.SECONDS).exceptionally(_ -> {
            thread.interrupt();
            return false;
        });
        try {
            request.run();
        } finally {
            inTime.complete(true);
            synchronized (open) {
                open.remove(thread);
            }
        }
    }

    /** A page can rebind its own name to this address, so browsers must use an IP address, localhost or api.hosts. */
    private final class HostCheck extends Authenticator {
        @Override
        public Result authenticate(HttpExchange exchange) {
            Headers headers = exchange.getRequestHeaders();
            boolean browser = headers.containsKey("Accept-Language")
                    || String.valueOf(headers.getFirst("User-Agent")).startsWith("Mozilla/");
            return browser && !RequestGuard.isKnown(String.valueOf(headers.getFirst("Host")), hosts.get())
                    ? new Failure(403)
                    : new Success(new HttpPrincipal("", ""));
        }
    }
}
