package io.murmur.sidecar.cli.kv;

import io.murmur.sidecar.api.http.Json;
import io.murmur.sidecar.cli.base.ApiCommand;
import io.murmur.sidecar.cli.base.Client;
import io.murmur.sidecar.cli.base.Failure;
import io.murmur.sidecar.os.process.Libc;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The base class of commands that retry under back-pressure, and may show their progress. */
abstract class TransferCommand extends ApiCommand {
    private static final long PROGRESS_NANOS = 500_000_000;
    private static final long RETRY_NANOS = 60_000_000_000L;

    private @Nullable Client api;
    private long nextNanos = System.nanoTime() + PROGRESS_NANOS;

    /** Repeats a request for a minute while the agent is busy, as often as its Retry-After allows. Such a request has had no effect. */
    <T> T send(Function<Client, T> request) {
        api = api == null ? client() : api;
        long startNanos = System.nanoTime();
        while (true) {
            try {
                return request.apply(api);
            } catch (Failure e) {
                boolean isBusy = e.is("busy") || e.is("bodies") || e.is("connections");
                if (!isBusy || System.nanoTime() - startNanos + e.retryAfter().toNanos() > RETRY_NANOS) {
                    throw e;
                }
                LockSupport.parkNanos(e.retryAfter().toNanos());
            }
        }
    }

    <T> T read(String path, Class<T> type) {
        return Json.read(this.<String>send(client -> client.get(path)), type);
    }

    /**
     * Acts twice a second, or less often if its collection would take over a tenth of the time. The cursor stays at the
     * start of the line, so that the next message overwrites it.
     */
    void showProgress(long records) {
        long startNanos = System.nanoTime();
        if (startNanos - nextNanos >= 0) {
            System.gc(); // otherwise each page is promoted, and the heap grows to its maximum
            nextNanos = startNanos + Math.max(PROGRESS_NANOS, 10 * (System.nanoTime() - startNanos));
            System.err.print(Libc.call("isatty", 2).asInt() == 1 ? "murmur: " + records + " records\r" : "");
        }
    }
}
