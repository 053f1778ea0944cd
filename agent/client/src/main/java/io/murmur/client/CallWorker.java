package io.murmur.client;

import io.murmur.client.CallChannel.Frame;
import io.murmur.client.SwarmCalls.Handler;
import io.murmur.client.SwarmCalls.Parts;
import io.murmur.client.common.Value;
import io.murmur.client.internal.Deadline;
import io.murmur.client.internal.Request;
import java.io.IOException;
import java.lang.System.Logger.Level;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Serves calls in the background. Its threads do not keep the JVM running: {@link #join} does. */
public final class CallWorker implements AutoCloseable {
    /** A stalled stream holds whole fragments in the agents' memory. */
    private static final int FRAGMENT_BYTES = 8_192;

    private static final System.Logger LOG = System.getLogger(CallWorker.class.getName());
    private static final long RECONNECT_MILLIS_MAX = 250;
    private static final int MESSAGE_LENGTH_MAX = 1_000;

    private final AgentRequests agent;
    private final String path;
    private final Function<Parts, Handler> handler;

    /** Handlers can outlast the connection that delivered their calls, and the agent then no longer counts them. */
    private final Semaphore places;

    private final Map<Long, Running> running = new ConcurrentHashMap<>();
    /** The channels that only finish their calls, because the worker's job has moved to another gateway. */
    private final Set<CallChannel> moved = ConcurrentHashMap.newKeySet();

    private final AtomicInteger threads = new AtomicInteger();
    private final CountDownLatch closing = new CountDownLatch(1);
    private final CountDownLatch stopped = new CountDownLatch(1);
    private volatile CallChannel attached;
    private volatile @Nullable MurmurException failure;

    private final class Running implements Parts {
        private final CallChannel channel;
        private final long id;
        private final Thread thread;
        private final Semaphore credit = new Semaphore(0);
        private int uncredited;
        private volatile boolean ended;

        Running(CallChannel channel, Frame frame, long sentNanos) {
            this.channel = channel;
            id = frame.id();
            thread = Thread.ofVirtual().name("murmur-call").unstarted(() -> handle(this, frame, sentNanos));
        }

        @Override
        public void send(Value part) throws InterruptedException {
            byte[] bytes = bytes(part, "a part");
            int at = 0;
            for (; bytes.length - at > FRAGMENT_BYTES; at += FRAGMENT_BYTES) {
                sendFragment(Arrays.copyOfRange(bytes, at, at + FRAGMENT_BYTES), "continues");
            }
            sendFragment(Arrays.copyOfRange(bytes, at, bytes.length));
        }

        private void sendFragment(byte[] bytes, String... texts) throws InterruptedException {
            while (uncredited >= CallChannel.WINDOW && !ended) {
                credit.acquire();
                uncredited -= 1 + credit.drainPermits();
            }
            if (ended) {
                throw new InterruptedException("the call has ended");
            }
            uncredited += bytes.length + CallChannel.PART_COST;
            channel.send(CallChannel.PART, id, bytes, texts);
        }

        void end() {
            ended = true;
            credit.release(); // the sender may be another thread than the handler's
        }

        void cancel() {
            end();
            thread.interrupt();
        }
    }

    CallWorker(AgentRequests agent, String path, int concurrency, Function<Parts, Handler> handler) {
        this.agent = agent;
        this.path = path;
        this.handler = handler;
        this.places = new Semaphore(concurrency);
        this.attached = agent.retrying(AgentRequests.TIMEOUT, () -> CallChannel.open(agent, path));
        start(true);
    }

    private void start(boolean isAttached) {
        threads.incrementAndGet();
        Thread.ofPlatform().daemon().name("murmur-worker").start(() -> run(isAttached));
    }

    private void run(boolean isAttached) {
        try {
            boolean serves = isAttached || reattach();
            while (serves) {
                CallChannel channel = attached;
                receive(channel);
                serves = !moved.remove(channel) && reattach();
            }
        } catch (MurmurException e) {
            LOG.log(Level.ERROR, "stopped serving calls", e);
            failure = e;
        } finally {
            if (threads.decrementAndGet() == 0) {
                stopped.countDown();
            }
        }
    }

    private void receive(CallChannel channel) {
        AgentClock clock = new AgentClock();
        try (channel) {
            for (Frame frame = channel.ready; ; frame = channel.read()) {
                Running call = running.get(frame.id());
                if (frame.kind() == CallChannel.CALL) {
                    call = new Running(channel, frame, sentNanos(clock, frame, 5));
                    running.put(frame.id(), call);
                    call.thread.start();
                } else if (frame.kind() == CallChannel.READY) {
                    sentNanos(clock, frame, 0);
                } else if (frame.kind() == CallChannel.CREDIT && call != null) {
                    call.credit.release(Integer.parseInt(frame.texts().get(0)));
                } else if (frame.kind() == CallChannel.CANCEL && call != null) {
                    call.cancel();
                } else if (frame.kind() == CallChannel.MOVE && moved.add(channel)) {
                    start(false);
                }
            }
        } catch (IOException e) {
            // Their responses can no longer be delivered.
            running.values().stream()
                    .filter(call -> call.channel.equals(channel))
                    .forEach(Running::cancel);
        }
    }

    private static long sentNanos(AgentClock clock, Frame frame, int text) {
        return clock.sentNanos(Long.parseLong(frame.texts().get(text)), System.nanoTime());
    }

    /** Returns false once the worker is closed. */
    private boolean reattach() {
        try {
            long pauseMillis = Retries.MOVE_MILLIS;
            while (!closing.await(pauseMillis, TimeUnit.MILLISECONDS)) {
                try {
                    attached = CallChannel.open(agent, path);
                    if (closing.getCount() == 0) { // meanwhile
                        drain();
                    }
                    return true;
                } catch (MurmurException e) {
                    if (!e.isTemporary()) {
                        throw e;
                    }
                    pauseMillis = Math.max(e.retryAfterMillis, Math.min(2 * pauseMillis, RECONNECT_MILLIS_MAX));
                }
            }
            return false;
        } catch (InterruptedException e) {
            throw MurmurException.interrupted(e);
        }
    }

    private void handle(Running call, Frame frame, long sentNanos) {
        int kind = CallChannel.FAILURE;
        byte[] body;
        try {
            body = respond(call, frame.body(), frame.texts(), sentNanos);
            kind = CallChannel.RESPONSE;
        } catch (Exception | Error e) {
            LOG.log(e instanceof InterruptedException ? Level.DEBUG : Level.WARNING, "a call failed", e);
            String message = e.toString();
            body = message.substring(0, Math.min(message.length(), MESSAGE_LENGTH_MAX))
                    .getBytes(StandardCharsets.UTF_8);
        }
        running.remove(frame.id());
        call.end();
        call.channel.send(kind, frame.id(), body);
    }

    private byte[] respond(Parts parts, byte[] request, List<String> texts, long sentNanos) throws Exception {
        places.acquire();
        try {
            Duration left = new Deadline(sentNanos, Duration.ofMillis(Long.parseLong(texts.get(3)))).left();
            if (left.isZero()) {
                throw new InterruptedException("the call expired before it started");
            }
            IncomingCall call = new IncomingCall(
                    Value.of(request),
                    texts.get(0),
                    texts.get(1),
                    Boolean.parseBoolean(texts.get(2)),
                    left,
                    texts.get(4),
                    optional(texts, 6),
                    optional(texts, 7),
                    optional(texts, 8),
                    optional(texts, 9));
            return bytes(handler.apply(parts).handle(call), "a response");
        } finally {
            places.release();
        }
    }

    /** An older agent sends fewer texts. */
    private static String optional(List<String> texts, int index) {
        return index < texts.size() ? texts.get(index) : "";
    }

    private static byte[] bytes(Value value, String what) {
        byte[] bytes = Objects.requireNonNull(value, what).bytes();
        if (bytes.length > CallChannel.BODY_BYTES_MAX) {
            throw new IllegalArgumentException(what + " has at most 1 MiB, not " + bytes.length + " bytes");
        }
        return bytes;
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
        if (running.values().stream().noneMatch(call -> call.thread.equals(Thread.currentThread()))) {
            try {
                awaitStop();
            } finally {
                attached.close();
                moved.forEach(CallChannel::close);
            }
        }
    }

    private void drain() {
        CallChannel current = attached;
        if (moved.contains(current)) {
            return;
        }
        try {
            agent.with(new Retries(0))
                    .send(Request.delete("workers", HexFormat.of().toHexDigits(current.ready.id())));
        } catch (MurmurException e) {
            current.close();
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
