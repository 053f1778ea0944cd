package io.murmur.client;

import io.murmur.client.common.Watch;
import io.murmur.client.internal.ServerEvent;
import io.murmur.client.internal.WatchDecoder;
import java.io.IOException;
import java.net.http.HttpRequest;
import java.util.Iterator;
import java.util.NoSuchElementException;
import java.util.Objects;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * A stream of changes from the agent. Iterating blocks until the next event:
 *
 * <pre>{@code
 * try (SwarmWatch<GroupLeader> watch = murmur.watchLeader()) {
 *     for (GroupLeader leader : watch) {
 *         ...
 *     }
 * }
 * }</pre>
 *
 * <p>If the connection is lost, the watch reconnects indefinitely and resumes where it left off. The loop ends when another thread
 * closes the watch. It throws a {@link MurmurException} if its thread is interrupted or the agent permanently rejects a reconnect.
 * A second loop continues where the first one stopped.
 *
 * <p>Only one thread may iterate at a time. Any thread may close the watch.
 *
 * @param <T> the type of the events
 */
public final class SwarmWatch<T> implements Watch<T> {
    private static final long BACKOFF_MILLIS_MIN = 50;
    private static final long BACKOFF_MILLIS_MAX = 2_000;

    private final AgentRequests requests;
    private final WatchDecoder<T> decoder;
    private final CountDownLatch closed = new CountDownLatch(1);
    private final AtomicReference<@Nullable EventReader> events = new AtomicReference<>();
    private String lastId = "";
    private long backoffMillis = BACKOFF_MILLIS_MIN;
    private @Nullable T next;
    /** The source of the event that was decoded last, unless the decoder made that up. */
    private EventReader.@Nullable Frame decoded;
    /** The source of the event that iteration returned last. */
    private EventReader.@Nullable Frame returned;

    private SwarmWatch(AgentRequests requests, WatchDecoder<T> decoder) {
        this.requests = requests;
        this.decoder = decoder;
    }

    /** Connects to the agent. Throws if it is unreachable or rejects the request. */
    static <T> SwarmWatch<T> open(AgentRequests requests, WatchDecoder<T> decoder) {
        SwarmWatch<T> watch = new SwarmWatch<>(requests.untraced(), decoder);
        watch.connect();
        if (decoder.awaitsReady() && watch.read(Objects.requireNonNull(watch.events.get())) == null) {
            throw requests.unreachable(new IOException("the stream ended"));
        }
        return watch;
    }

    @Override
    public Iterator<T> iterator() {
        return new Iterator<>() {
            @Override
            public boolean hasNext() {
                if (next == null) {
                    next = await();
                }
                return next != null;
            }

            @Override
            public T next() {
                T event = next == null ? await() : next;
                next = null;
                if (event == null) {
                    throw new NoSuchElementException("the watch is closed");
                }
                returned = decoded;
                return event;
            }
        };
    }

    @Override
    public String traceparent() {
        return returned == null
                ? ""
                : requests.document(returned).path("traceparent").asText();
    }

    /** Blocks until the next application event. Returns null once the watch is closed. */
    private @Nullable T await() {
        while (!isClosed()) {
            try {
                T event = advance();
                if (event != null && !isClosed()) {
                    return event;
                }
            } catch (MurmurException e) {
                // A new or restored ledger refuses the cursor.
                if (e.kind().equals("compacted") || (e.kind().equals("bad-request") && !lastId.isEmpty())) {
                    lastId = "";
                } else if (!e.isTemporary()) {
                    throw e;
                }
                disconnect();
            }
        }
        return null;
    }

    private @Nullable T advance() {
        EventReader open = events.get();
        if (open == null) {
            reconnect();
            return null;
        }
        T queued = decoder.poll();
        decoded = queued == null ? read(open) : null;
        return queued == null ? decode(decoded) : queued;
    }

    private @Nullable T decode(EventReader.@Nullable Frame frame) {
        if (frame == null) {
            return decoder.onDisconnect();
        }
        return decoder.decode(new ServerEvent(frame.name(), () -> requests.document(frame)));
    }

    /** Returns the next event, or null if the connection is lost. */
    private EventReader.@Nullable Frame read(EventReader open) {
        try {
            EventReader.Frame event = open.next();
            if (event != null) {
                lastId = idAfter(event);
                backoffMillis = BACKOFF_MILLIS_MIN;
                return event;
            }
        } catch (IOException e) {
            if (Thread.interrupted()) {
                disconnect();
                throw MurmurException.interrupted(new InterruptedException());
            }
            // same as the end of the stream
        }
        disconnect();
        return null;
    }

    /**
     * Returns the id to resume from. An agent that does not know the last id sends {@code ready} with a new one, then
     * {@code reset}. If the connection dropped between the two, resuming from the new id would hide the missed changes.
     */
    private String idAfter(EventReader.Frame event) {
        return event.name().equals("ready") && !lastId.isEmpty() ? lastId : event.id();
    }

    private void reconnect() {
        try {
            if (!closed.await(backoffMillis, TimeUnit.MILLISECONDS)) {
                backoffMillis = Math.min(2 * backoffMillis, BACKOFF_MILLIS_MAX);
                connect();
            }
        } catch (InterruptedException e) {
            throw MurmurException.interrupted(e);
        }
    }

    private void connect() {
        if (lastId.isEmpty()) {
            lastId = decoder.start();
        }
        HttpRequest.Builder request = requests.request(decoder.path());
        if (!lastId.isEmpty()) {
            request.header("Last-Event-ID", lastId);
        }
        EventReader open = new EventReader(requests.stream(request), requests.idleTimeout());
        events.set(open);
        decoder.attach(open.closed());
        decoder.onConnect();
        if (isClosed()) {
            disconnect(); // close() ran while there was no connection to close
        }
    }

    private boolean isClosed() {
        return closed.getCount() == 0;
    }

    /** Closes the watch, which ends any loop over it. */
    @Override
    public void close() {
        closed.countDown();
        disconnect();
    }

    private void disconnect() {
        EventReader open = events.getAndSet(null);
        if (open != null) {
            open.close();
        }
    }
}
