package io.murmur.sim.run;

import io.murmur.protocol.handover.Confirmed;
import io.murmur.protocol.host.CollectionEvent;
import io.murmur.protocol.host.Event;
import io.murmur.protocol.host.Tracer;
import io.murmur.sim.check.Removals;
import io.murmur.sim.check.Sample;
import io.murmur.sim.check.Violation;
import io.murmur.sim.engine.DatagramSink;
import io.murmur.sim.engine.EventSink;
import io.murmur.sim.engine.Plan;
import io.murmur.sim.engine.Swarm;
import io.murmur.sim.liar.HarmMonitor;
import io.murmur.sim.operation.OperationEvents;
import io.murmur.sim.scenario.Fault;
import io.murmur.sim.scenario.Scenario;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The event consumers that contribute to a run's result. They are part of a checkpoint. */
record RunMonitors(
        UpdateTracker tracker,
        FalseDeaths falseDeaths,
        RejectedForgeries lies,
        HarmMonitor harms,
        PatternChecker patterns,
        OperationEvents operations,
        AvailabilityMonitor availability,
        Removals removals,
        Sample sample) {
    /** Creates the monitors for a new run. */
    static RunMonitors of(Scenario scenario, Plan plan, UpdateTracker tracker) {
        return new RunMonitors(
                tracker,
                new FalseDeaths(plan.capacity(), plan.settings().gossip().intervalNanos()),
                new RejectedForgeries(),
                new HarmMonitor(),
                new PatternChecker(scenario.expectations()),
                new OperationEvents(),
                new AvailabilityMonitor(),
                new Removals(),
                new Sample(
                        plan.capacity(),
                        plan.capacity() <= Sample.COMPLETE_MAX,
                        scenario.faults().size()));
    }

    /** Connects the monitors that examine the swarm. */
    void attach(Swarm swarm) {
        patterns.attach(swarm);
        harms.attach(swarm);
        availability.attach(swarm);
    }

    /** Returns the false verdicts of honest agents. */
    List<Violation> falseVerdicts(Scenario scenario) {
        boolean liveness = scenario.expectations().noLiveDeclaredDead();
        boolean dishonest = scenario.hasDishonestMembers();
        List<Violation> all = new ArrayList<>(liveness && !dishonest ? falseDeaths.violations() : List.of());
        all.addAll(harms.violations(liveness && dishonest, falseDeaths::hasStopped, lies::hasLied));
        return all;
    }

    /** Returns sinks that feed these monitors, the telemetry and the run's observer. */
    EventSink.Factory sinks(Scenario scenario, EventSink.Factory telemetry, RunObserver observer) {
        boolean liars = scenario.faults().stream().anyMatch(Fault.Lie.class::isInstance);
        EventSink.Factory standard = patterns.wrap(standard(telemetry));
        EventSink.Factory judged = scenario.hasOperations() ? both(standard, operations) : standard;
        EventSink.Factory loaded = scenario.machines().isSet() ? both(judged, availability) : judged;
        EventSink.Factory counted = liars ? both(loaded, lies) : loaded;
        EventSink.Factory all =
                scenario.hasDishonestMembers() || scenario.tuning().pairKeys() ? both(counted, harms) : counted;
        return observer.equals(RunObserver.NONE) ? all : both(all, observer);
    }

    private static EventSink.Factory both(EventSink.Factory standard, EventSink.Factory additional) {
        return (first, count) -> new TeeSink(standard.open(first, count), additional.open(first, count));
    }

    private EventSink.Factory standard(EventSink.Factory telemetry) {
        return (first, count) -> {
            EventSink spread = tracker.log().open(first, count);
            EventSink deaths = falseDeaths.open(first, count);
            EventSink signals = telemetry.open(first, count);
            return new EventSink() {
                @Override
                public void observe(int agent, long nowNanos, Event event) {
                    if (event instanceof Confirmed) {
                        removals.observe(agent, event);
                        return;
                    }
                    spread.observe(agent, nowNanos, event);
                    deaths.observe(agent, nowNanos, event);
                    signals.observe(agent, nowNanos, event);
                    sample.observe(agent, event);
                    if (sample.contains(agent) || event instanceof CollectionEvent.Reconciled) {
                        removals.observe(agent, event);
                    }
                }

                @Override
                public Tracer tracer() {
                    return signals.tracer();
                }

                @Override
                public boolean observesExchanges() {
                    return signals.observesExchanges();
                }

                @Override
                public @Nullable DatagramSink datagrams() {
                    return signals.datagrams();
                }
            };
        };
    }
}
