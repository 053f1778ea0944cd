package io.murmur.client;

import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/** Polls an agent until it is ready. */
final class Readiness {
    private static final long POLL_MILLIS = 100;

    private final MurmurClient client;
    private final long deadlineNanos;
    private final String timeoutText;

    Readiness(MurmurClient client, Duration timeout) {
        this.client = client;
        this.deadlineNanos = System.nanoTime() + timeout.toNanos();
        this.timeoutText = timeout.toMillis() + " ms";
    }

    AgentHealth await() {
        while (true) {
            try {
                AgentHealth health = client.health();
                if (health.isReady()) {
                    return health;
                }
                if (timedOut()) {
                    String message = "the agent is " + health.lifecycle() + ", and was not ready within " + timeoutText;
                    throw new MurmurException("not-ready", 0, message, null);
                }
            } catch (AgentUnreachableException e) {
                if (timedOut()) {
                    throw e;
                }
            }
            pause();
        }
    }

    private boolean timedOut() {
        return System.nanoTime() - deadlineNanos > 0;
    }

    private static void pause() {
        try {
            new CountDownLatch(1).await(POLL_MILLIS, TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            throw MurmurException.interrupted(e);
        }
    }
}
