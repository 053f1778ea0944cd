package io.murmur.client;

import io.murmur.client.CallChannel.Frame;
import io.murmur.client.SwarmCalls.Handler;
import io.murmur.client.common.Value;
import io.murmur.client.internal.Request;
import java.io.IOException;
import java.lang.System.Logger.Level;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Serves calls in the background. Its threads do not keep the JVM running: {@link #join} does. */
public final class CallWorker implements AutoCloseable {
    private static final System.Logger LOG = System.getLogger(CallWorker.class.getName());
    private static final long RECONNECT_MILLIS = 250;
    private static final int MESSAGE_LENGTH_MAX = 1_000;

    private final AgentRequests agent;
    private final String path;
    private final Handler handler;

    /** Handlers can outlast the connection that delivered their calls, and the agent then no longer counts them. */
    private final Semaphore places;

    private final Map<Long, Thread> running = new ConcurrentHashMap<>();
    private final CountDownLatch closing = new CountDownLatch(1);
    private final CountDownLatch stopped = new CountDownLatch(1);
    private volatile Attached attached;
    private volatile @Nullable MurmurException failure;

    /** @param id the worker's at the agent */
    private record Attached(CallChannel channel, long id) {}

    CallWorker(AgentRequests agent, String path, int concurrency, Handler handler) {
        this.agent = agent;
        this.path = path;
        this.handler = handler;
        this.places = new Semaphore(concurrency);
        this.attached = agent.retrying(AgentRequests.TIMEOUT, () -> attach(agent, path));
        Thread.ofPlatform().daemon().name("murmur-worker").start(this::run);
    }

    private static Attached attach(AgentRequests agent, String path) {
        CallChannel channel = CallChannel.open(agent, path);
        try {
            return new Attached(channel, channel.read().id());
        } catch (IOException e) {
            channel.close();
            throw agent.unreachable(e);
        }
    }

    private void run() {
        try {
            do {
                receive(attached.channel);
            } while (reattach());
        } catch (MurmurException e) {
            LOG.log(Level.ERROR, "stopped serving calls", e);
            failure = e;
        } finally {
            stopped.countDown();
        }
    }

    private void receive(CallChannel channel) {
        try (channel) {
            while (true) {
                Frame frame = channel.read();
                if (frame.kind() == CallChannel.CALL) {
                    Thread thread = Thread.ofVirtual().name("murmur-call").unstarted(() -> handle(channel, frame));
                    running.put(frame.id(), thread);
                    thread.start();
                } else if (frame.kind() == CallChannel.CANCEL) {
                    Optional.ofNullable(running.get(frame.id())).ifPresent(Thread::interrupt);
                }
            }
        } catch (IOException e) {
            running.values().forEach(Thread::interrupt); // their responses can no longer be delivered
        }
    }

    /** Returns false once the worker is closed. */
    private boolean reattach() {
        try {
            while (!closing.await(RECONNECT_MILLIS, TimeUnit.MILLISECONDS)) {
                try {
                    attached = attach(agent, path);
                    if (closing.getCount() == 0) { // meanwhile
                        drain();
                    }
                    return true;
                } catch (MurmurException e) {
                    if (!e.isTemporary()) {
                        throw e;
                    }
                }
            }
            return false;
        } catch (InterruptedException e) {
            throw MurmurException.interrupted(e);
        }
    }

    private void handle(CallChannel channel, Frame frame) {
        int kind = CallChannel.FAILURE;
        byte[] body;
        try {
            body = respond(frame.body(), frame.texts());
            kind = CallChannel.RESPONSE;
        } catch (Exception | Error e) {
            LOG.log(e instanceof InterruptedException ? Level.DEBUG : Level.WARNING, "a call failed", e);
            String message = e.toString();
            body = message.substring(0, Math.min(message.length(), MESSAGE_LENGTH_MAX))
                    .getBytes(StandardCharsets.UTF_8);
        }
        running.remove(frame.id());
        channel.send(kind, frame.id(), body);
    }

    private byte[] respond(byte[] request, List<String> texts) throws Exception {
        IncomingCall call = new IncomingCall(
                Value.of(request),
                texts.get(0),
                texts.get(1),
                Boolean.parseBoolean(texts.get(2)),
                Duration.ofMillis(Long.parseLong(texts.get(3))),
                texts.get(4));
        places.acquire();
        try {
            byte[] response =
                    Objects.requireNonNull(handler.handle(call), "the response").bytes();
            if (response.length > CallChannel.BODY_BYTES_MAX) {
                throw new IllegalArgumentException("a response has at most 1 MiB, not " + response.length + " bytes");
            }
            return response;
        } finally {
            places.release();
        }
    }

    /**
     * Blocks until the worker is closed.
     *
     * @throws MurmurException if it stopped because the agent permanently rejected a reconnect
     */
    public void join() {
        awaitStop();
        MurmurException cause = failure;
        if (cause != null) {
            throw cause;
        }
    }

    /** Stops taking calls, and waits until the running ones have responded. An interrupt abandons them. */
    @Override
    public void close() {
        closing.countDown();
        if (stopped.getCount() > 0) {
            drain();
        }
        if (!running.containsValue(Thread.currentThread())) {
            try {
                awaitStop();
            } finally {
                attached.channel.close();
            }
        }
    }

    private void drain() {
        Attached current = attached;
        try {
            agent.with(new Retries(0))
                    .send(Request.delete("workers", HexFormat.of().toHexDigits(current.id)));
        } catch (MurmurException e) {
            current.channel.close();
        }
    }

    private void awaitStop() {
        try {
            stopped.await();
        } catch (InterruptedException e) {
            throw MurmurException.interrupted(e);
        }
    }
}
