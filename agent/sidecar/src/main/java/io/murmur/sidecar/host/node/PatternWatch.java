package io.murmur.sidecar.host.node;

import static io.murmur.protocol.state.Millis.NANOS_PER_MILLI;

import io.murmur.protocol.host.Event;
import io.murmur.protocol.pattern.Pattern;
import io.murmur.protocol.pattern.SwarmPatterns;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.IntSupplier;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/** Tracks the swarm-wide patterns that this agent detects, and logs when each starts and ends. */
public final class PatternWatch implements Observer {
    private static final Logger LOG = System.getLogger("io.murmur.sidecar.node.PatternWatch");

    private final LongSupplier nanos;
    private final InstantSource clock;
    private final SwarmPatterns patterns;
    private volatile IntSupplier live = () -> 1;
    private final List<Consumer<Pattern>> listeners = new CopyOnWriteArrayList<>();
    private volatile List<Current> current = List.of();

    PatternWatch(LongSupplier nanos, InstantSource clock) {
        this.nanos = nanos;
        this.clock = clock;
        this.patterns = new SwarmPatterns(() -> live.getAsInt(), new SwarmPatterns.Listener() {
            @Override
            public void started(Pattern pattern) {
                PatternWatch.this.began(pattern);
            }

            @Override
            public void ended(Pattern pattern) {
                PatternWatch.this.ended(pattern);
            }
        });
    }

    /** An active pattern, and when it was first detected. */
    public record Current(Pattern pattern, Instant since) {}

    /** Sets the source of the live member count. */
    void start(IntSupplier members) {
        live = members;
    }

    /** Adds a listener that runs on the event loop whenever a pattern starts. */
    public void addListener(Consumer<Pattern> listener) {
        listeners.add(listener);
    }

    /** Returns the active patterns. Thread-safe. */
    public List<Current> current() {
        return current;
    }

    @Override
    public void event(Event event) {
        patterns.observe(nanos.getAsLong() / NANOS_PER_MILLI, event);
    }

    private void began(Pattern pattern) {
        current = Stream.concat(current.stream(), Stream.of(new Current(pattern, clock.instant())))
                .toList();
        LOG.log(Level.INFO, describe(pattern));
        listeners.forEach(listener -> listener.accept(pattern));
    }

    private void ended(Pattern pattern) {
        current = current.stream()
                .filter(active -> !active.pattern.continues(pattern))
                .toList();
        LOG.log(Level.INFO, "pattern ended: " + describe(pattern));
    }

    /** Returns a human-readable description of a pattern. */
    public static String describe(Pattern pattern) {
        int agents = pattern.agents();
        String subject = pattern.subject();
        return switch (pattern.kind()) {
            case LOCKSTEP -> agents + " agents write at the same moments, again and again";
            case CASCADE -> agents + " members died one after the other";
            case CONVERGENCE -> agents + " agents came to agree on \"" + subject + "\"";
            case SPLIT ->
                "the agents are split over \"" + subject + "\": " + agents + " of them differ from the others";
            case ANOMALY -> "one agent's numbers under \"" + subject + "\" are far from those of the others";
            case HERDING -> agents + " agents moved to one value of \"" + subject + "\" within seconds";
        };
    }
}
