package io.murmur.client.service;

import com.fasterxml.jackson.databind.JsonNode;
import io.murmur.client.common.Watch;
import io.murmur.client.internal.Connection;
import io.murmur.client.internal.Deadline;
import io.murmur.client.internal.Request;
import io.murmur.client.internal.ServerEvent;
import io.murmur.client.internal.WatchDecoder;
import java.lang.System.Logger.Level;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Services, tags, reports and keys that last until this object is closed or the process dies. It writes them again
 * after the agent restarts. Thread-safe.
 */
public final class Application implements AutoCloseable {
    private static final System.Logger LOG = System.getLogger(Application.class.getName());
    private static final String ENDED = "no-application";
    /** How long a write waits for the stream to reconnect to an agent that is running. */
    private static final Duration RECONNECT = Duration.ofSeconds(10);

    private static final int DECIMAL_PLACES = 6;

    private final Connection agent;
    private final Watch<String> ids;
    /** The last write of each subject. */
    private final Map<List<String>, Request> writes = new LinkedHashMap<>();

    private String id = "";
    private volatile boolean closed;

    private Application(Connection agent) {
        this.agent = agent;
        this.ids = agent.watch(new WatchDecoder<String>() {
            @Override
            public String path() {
                return Request.get("application").target();
            }

            @Override
            public @Nullable String decode(ServerEvent event) {
                if (event.name().equals("ready")) {
                    restore(event.data().path("id").asText()); // a temporary failure makes the watch reconnect
                }
                return null;
            }
        });
    }

    /** Use {@link io.murmur.client.MurmurClient#application} instead. */
    public static Application open(Connection agent) {
        Application application = new Application(agent);
        // virtual threads are not preempted, so a busy application could starve one
        Thread.ofPlatform().daemon().name("murmur-application").start(application::run);
        return application;
    }

    /** Registers an instance at this agent, or replaces it. */
    public Instance register(Registration instance) {
        List<String> subject =
                List.of("service", instance.name(), instance.id().isEmpty() ? instance.name() : instance.id());
        return Instance.of(
                write(subject, Request.put("services", instance.name()).withBody(instance.body())));
    }

    /** Sets a tag of the agent. Its former value returns at the end. */
    public void tag(String tag, String value) {
        write(List.of("tag", tag), Request.put("tags", tag).withBody(value));
    }

    /** Sets a tag of the agent to a list. */
    public void tag(String tag, List<String> items) {
        tag(tag, Tags.list(items));
    }

    /** Writes a key of scope {@code swarm}. It is deleted at the end, unless someone has overwritten it. */
    public void put(String key, byte[] value) {
        write(List.of("key", key), Request.put("entries", key).withBody(value.clone()));
    }

    /** Writes a text as UTF-8. */
    public void put(String key, String value) {
        put(key, value.getBytes(StandardCharsets.UTF_8));
    }

    /** Reports a finite number to an aggregate, rounded to six decimal places. */
    public void report(String name, double value) {
        BigDecimal rounded = BigDecimal.valueOf(value).setScale(DECIMAL_PLACES, RoundingMode.HALF_EVEN);
        write(List.of("report", name), Request.put("aggregates", name, "value").withBody(rounded.toString()));
    }

    /** Reports a text, for an aggregate of the shape {@code text}. */
    public void reportText(String name, String text) {
        write(
                List.of("report", name),
                Request.put("aggregates", name, "value").with("text", "true").withBody(text));
    }

    /** Holds the monitor, so that a restored value never overtakes a newer one. */
    private synchronized JsonNode write(List<String> subject, Request request) {
        Deadline deadline = Deadline.after(RECONNECT);
        for (String ended = ""; !closed; ) {
            if (id.equals(ended) && !deadline.hasPassed()) {
                awaitId(deadline);
                continue;
            }
            // the agent refuses an unknown id, whereas a write without one would last
            Request attempt =
                    request.with("application", id.isEmpty() ? "none" : id).idempotent();
            JsonNode response = agent.send(id.equals(ended) ? attempt : attempt.tolerating(ENDED));
            if (!response.isMissingNode()) {
                writes.put(subject, request);
                return response;
            }
            ended = id;
            deadline = Deadline.after(RECONNECT);
        }
        throw new IllegalStateException("the application is closed");
    }

    @SuppressWarnings("WaitNotInLoop") // the caller loops
    private void awaitId(Deadline deadline) {
        try {
            TimeUnit.NANOSECONDS.timedWait(this, deadline.left().toNanos());
        } catch (InterruptedException e) {
            throw agent.interrupted(e);
        }
    }

    private synchronized void restore(String next) {
        id = next;
        notifyAll();
        writes.forEach((subject, request) -> {
            try {
                agent.untraced()
                        .send(request.with("application", id).idempotent().tolerating(ENDED));
            } catch (RuntimeException e) {
                if (agent.isTemporary(e)) {
                    throw e;
                }
                LOG.log(Level.ERROR, "could not restore " + String.join(" ", subject), e);
            }
        });
    }

    private void run() {
        try (ids) {
            ids.forEach(none -> {});
        } catch (RuntimeException e) {
            LOG.log(Level.ERROR, "the application has ended, because the agent rejected its stream", e);
        }
    }

    /** Ends the application. The agent undoes its writes a moment later. */
    @Override
    public void close() {
        closed = true;
        ids.close();
    }
}
