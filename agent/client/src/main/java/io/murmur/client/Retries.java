package io.murmur.client;

import io.murmur.client.internal.Deadline;
import io.murmur.client.internal.Request;
import java.security.cert.CertificateException;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Retries a request while that is safe and may succeed.
 *
 * @param max the number of attempts after the first
 */
record Retries(int max) {
    static final Retries DEFAULT = new Retries(Integer.MAX_VALUE);

    /** The first pause after {@code leaving}, which is short because a job's next gateway is ready. */
    static final long MOVE_MILLIS = 25;

    /** The problems that usually pass within seconds, as in the table of the HTTP API's reference. */
    private static final Set<String> TRANSIENT = Set.of(
            "unreachable",
            "busy",
            "bodies",
            "events",
            "connections",
            "traces",
            "watchers",
            "contended",
            "clock",
            "elsewhere",
            "identity",
            "incomplete",
            "not-admitted",
            "uncounted",
            "countersignatures",
            "joining",
            "partial",
            "leaving",
            "no-gateway",
            "team-limit",
            "no-quorum",
            "not-running",
            "outcome-unknown");

    private static final long BACKOFF_MILLIS_MIN = 100;

    /** The least wait after a 429, which a call's response has no {@code Retry-After} for. */
    private static final long BACKOFF_MILLIS_MAX = 1_000;

    Retries {
        if (max < 0) {
            throw new IllegalArgumentException("the number of retries must not be negative: " + max);
        }
    }

    /** @throws OutcomeUnknownException if a write fails after any attempt that may have been applied */
    <T> T run(Request request, Duration timeout, Function<Request, T> attempt) {
        Request.Effect effect = request.effect();
        Deadline deadline = Deadline.after(timeout);
        MurmurException unknown = null;
        for (int retries = 0; ; retries++) {
            try {
                Duration age = Duration.ofNanos(System.nanoTime() - deadline.startNanos());
                boolean statesAge = unknown != null && effect == Request.Effect.COUNTED;
                return attempt.apply(statesAge ? request.with("age", age.toMillis() + "ms") : request);
            } catch (TooFewCopiesException e) {
                throw e; // applied for certain
            } catch (MurmurException e) {
                if (effect != Request.Effect.NONE && e.mayHaveBeenApplied()) {
                    unknown = e;
                }
                boolean isSafe = unknown == null || effect != Request.Effect.ONCE;
                // An agent that cannot tell whether an addition has counted never will.
                boolean isFinal = effect == Request.Effect.COUNTED && e.kind().equals("outcome-unknown");
                boolean mayRetry = !isFinal && retries < max && request.mayRetry(retries, deadline);
                if (!(isSafe && mayRetry && isTransient(e))) {
                    throw unknown == null ? e : new OutcomeUnknownException(unknown);
                }
                backOff(pauseMillis(e, retries, timeout), unknown);
            }
        }
    }

    /** Returns how long to wait after a failure, with jitter. */
    static long pauseMillis(MurmurException e, int retries, Duration timeout) {
        long millis = e.kind().equals("leaving")
                ? MOVE_MILLIS << Math.min(retries, 5)
                : BACKOFF_MILLIS_MIN << Math.min(retries, 3);
        if (e.isThrottled()) {
            millis = Math.max(BACKOFF_MILLIS_MAX, Math.min(e.retryAfterMillis, timeout.toMillis()));
        }
        return millis + ThreadLocalRandom.current().nextLong(millis / 2);
    }

    static boolean isTransient(MurmurException e) {
        for (Throwable cause = e; cause != null; cause = cause.getCause()) {
            if (cause instanceof CertificateException) {
                return false;
            }
        }
        return TRANSIENT.contains(e.kind());
    }

    private static void backOff(long millis, @Nullable MurmurException unknown) {
        try {
            new CountDownLatch(1).await(millis, TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            MurmurException interrupted = MurmurException.interrupted(e);
            throw unknown == null ? interrupted : new OutcomeUnknownException(unknown);
        }
    }
}
