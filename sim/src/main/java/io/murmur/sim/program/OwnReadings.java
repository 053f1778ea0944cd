package io.murmur.sim.program;

import io.murmur.hierarchical.query.aggregate.Reporter;
import io.murmur.hierarchical.query.facts.Readings;
import io.murmur.hierarchical.query.summary.Reading;
import io.murmur.protocol.agent.Agent;
import io.murmur.protocol.agent.EntryDraft;
import io.murmur.protocol.agent.Outcome;
import io.murmur.protocol.expiry.Lifetime;
import io.murmur.protocol.host.Host;
import io.murmur.protocol.host.Timer;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.Scope;
import io.murmur.protocol.wire.Bytes;
import io.murmur.sim.facts.FactEntries;
import org.jspecify.annotations.Nullable;

/** Publishes the numbers that one simulated program reports, as a deployed agent does. */
final class OwnReadings {
    /** The token of the timer for deferred writes. No kernel or driver uses its kind. */
    static final long TIMER = Timer.token(126, 0);

    private static final long RETRY_NANOS = 1_000_000_000L;
    private static final Lifetime WITH_OWNER = new Lifetime(0, true);

    private final Agent agent;
    private final Host host;
    private final Reporter reporter = new Reporter(Readings.NONE);
    private Readings published = Readings.NONE;
    private boolean scheduled;

    OwnReadings(Agent agent, Host host) {
        this.agent = agent;
        this.host = host;
    }

    void report(long nowNanos, String name, @Nullable Reading reading) {
        if (reading == null) {
            reporter.withdraw(name);
        } else {
            reporter.report(name, reading);
        }
        if (!scheduled) {
            publish(nowNanos);
        }
    }

    /** Schedules {@link #publish}, unless that is pending. */
    void schedule(long delayNanos) {
        if (!scheduled) {
            scheduled = true;
            host.schedule(delayNanos, TIMER);
        }
    }

    boolean isIdle() {
        return !scheduled;
    }

    /** Writes the readings that are due, or deletes those of an earlier run. */
    void publish(long nowNanos) {
        scheduled = false;
        Readings due = reporter.poll(nowNanos, agent.roster().live());
        published = due == null ? published : due;
        if (!write(nowNanos)) {
            schedule(RETRY_NANOS);
        } else if (reporter.dueNanos() != Long.MAX_VALUE) {
            schedule(reporter.dueNanos() - nowNanos);
        }
    }

    private boolean write(long nowNanos) {
        boolean tree = agent.extension().formsGroups();
        Scope scope = tree ? Scope.GROUP : Scope.SWARM;
        FactEntries.Fact fact = FactEntries.readings(published);
        byte[] key = fact.key(agent.id());
        Entry stored = agent.state().get(scope, key, agent.hasher());
        boolean present = stored != null && !stored.isTombstone();
        if (published.isEmpty()) {
            return !present || agent.delete(nowNanos, key, scope) instanceof Outcome.Written;
        }
        if (stored != null && Bytes.of(stored.value()).equals(fact.value())) {
            return true;
        }
        EntryDraft draft = new EntryDraft(
                Bytes.of(key), new EntryDraft.Value(fact.value()), scope, tree ? Lifetime.FOREVER : WITH_OWNER);
        return agent.write(nowNanos, draft) instanceof Outcome.Written;
    }
}
