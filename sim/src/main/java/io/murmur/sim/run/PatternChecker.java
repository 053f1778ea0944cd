package io.murmur.sim.run;

import static io.murmur.protocol.state.Millis.NANOS_PER_MILLI;

import io.murmur.protocol.agent.Agent;
import io.murmur.protocol.host.Event;
import io.murmur.protocol.host.Tracer;
import io.murmur.protocol.pattern.Pattern;
import io.murmur.protocol.pattern.PatternKind;
import io.murmur.protocol.pattern.SwarmPatterns;
import io.murmur.sim.check.Violation;
import io.murmur.sim.engine.DatagramSink;
import io.murmur.sim.engine.EventSink;
import io.murmur.sim.engine.Swarm;
import io.murmur.sim.scenario.Expectations;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntSupplier;
import org.jspecify.annotations.Nullable;

/** Compares the swarm patterns that agent 0 detects with those that the scenario expects. */
final class PatternChecker implements SwarmPatterns.Listener, IntSupplier {
    private static final int WATCHER = 0;

    private final String expected;
    private final List<Pattern> seen = new ArrayList<>();
    private final SwarmPatterns patterns = new SwarmPatterns(this, this);
    /** Transient, because the swarm is checkpointed separately. */
    private transient @Nullable Swarm swarm;

    PatternChecker(Expectations expectations) {
        expected = expectations.patterns();
    }

    private boolean enabled() {
        return !expected.equals(Expectations.ANY);
    }

    /** Returns the number of live members in agent 0's roster. */
    @Override
    public int getAsInt() {
        Agent watcher = swarm == null ? null : swarm.agent(WATCHER);
        return watcher == null ? 1 : watcher.roster().live();
    }

    void attach(Swarm watched) {
        swarm = watched;
    }

    /** Wraps sinks so that agent 0's events also reach the pattern detector. */
    EventSink.Factory wrap(EventSink.Factory delegate) {
        return !enabled()
                ? delegate
                : (first, count) -> first == 0 ? watched(delegate.open(first, count)) : delegate.open(first, count);
    }

    private EventSink watched(EventSink delegate) {
        return new EventSink() {
            @Override
            public void observe(int agent, long nowNanos, Event event) {
                delegate.observe(agent, nowNanos, event);
                if (agent == WATCHER) {
                    patterns.observe(nowNanos / NANOS_PER_MILLI, event);
                }
            }

            @Override
            public Tracer tracer() {
                return delegate.tracer();
            }

            @Override
            public boolean observesExchanges() {
                return true; // the detector takes its time from events
            }

            @Override
            public @Nullable DatagramSink datagrams() {
                return delegate.datagrams();
            }
        };
    }

    @Override
    public void started(Pattern pattern) {
        seen.add(pattern);
    }

    @Override
    public void ended(Pattern pattern) {}

    /** Returns a violation if the detected patterns differ from the expected ones. */
    List<Violation> violations(long round) {
        List<String> kinds = seen.stream()
                .map(Pattern::kind)
                .map(PatternKind::word)
                .distinct()
                .toList();
        List<String> wanted = expected.equals(Expectations.NO_PATTERN) ? List.of() : List.of(expected);
        return !enabled() || kinds.equals(wanted)
                ? List.of()
                : List.of(new Violation("patterns", round, "expected " + wanted + ", and agent 0 saw " + seen));
    }
}
