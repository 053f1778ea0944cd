package io.murmur.sim.liar;

import io.murmur.hierarchical.tree.group.TreeEvent;
import io.murmur.protocol.agent.Agent;
import io.murmur.protocol.host.Event;
import io.murmur.protocol.host.Refused;
import io.murmur.protocol.roster.Member;
import io.murmur.protocol.roster.Status;
import io.murmur.sim.check.Violation;
import io.murmur.sim.engine.EventSink;
import io.murmur.sim.engine.Population;
import io.murmur.sim.engine.Swarm;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.function.IntPredicate;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;

/** Detects what honest agents wrongly conclude about each other: that one is dead, gone, elsewhere, a copy or a liar. */
public final class HarmMonitor implements EventSink.Factory {
    private final List<ShardSink> sinks = new ArrayList<>();
    private transient @Nullable Swarm swarm;

    /** A kind of wrong conclusion. */
    private enum Kind {
        DEAD("noLiveDeclaredDead", "declares live agent %d dead"),
        LEFT("noLiveDeclaredDead", "lists live agent %d as left"),
        MOVED("noLiveDeclaredDead", "lists agent %d at a wrong address"),
        SILENCED("no honest agent is silenced", "goes silent, although agent %d has no duplicate"),
        BLAMED("no honest agent is blamed", "holds proof of a fault against honest agent %d");

        private final String rule;
        private final String text;

        Kind(String rule, String text) {
            this.rule = rule;
            this.text = text;
        }
    }

    /**
     * A conclusion about the agent with this id.
     *
     * @param group the group that it reportedly left, otherwise 0
     */
    private record Harm(Kind kind, long subject, long group) {
        Harm(Kind kind, long subject) {
            this(kind, subject, 0);
        }
    }

    /** When and where a conclusion was first drawn, and how often. */
    private record Occurrences(long nanos, int agent, long count) {
        Occurrences plus(Occurrences other) {
            Occurrences first = nanos < other.nanos || (nanos == other.nanos && agent < other.agent) ? this : other;
            return new Occurrences(first.nanos, first.agent, count + other.count);
        }
    }

    private final class ShardSink implements EventSink {
        private final Map<Harm, Occurrences> harms = new HashMap<>();
        /** The agents that changed groups. Their former groups rightly list them as left. */
        private final BitSet regrouped = new BitSet();

        @Override
        public void observe(int agent, long nowNanos, Event event) {
            Harm harm = swarm == null ? null : harm(swarm, agent, event);
            if (harm != null && swarm != null && swarm.honest(agent)) {
                harms.merge(harm, new Occurrences(nowNanos, agent, 1), Occurrences::plus);
            }
            if (event instanceof TreeEvent.Regrouped moved && moved.level() == 0) {
                regrouped.set(agent);
            }
        }

        @Override
        public boolean observesExchanges() {
            return false;
        }
    }

    /** Starts monitoring a swarm, which a checkpoint of this monitor does not include. */
    public void attach(Swarm monitored) {
        swarm = monitored;
    }

    @Override
    public EventSink open(int first, int count) {
        ShardSink sink = new ShardSink();
        sinks.add(sink);
        return sink;
    }

    private static @Nullable Harm harm(Swarm swarm, int agent, Event event) {
        Population population = swarm.population();
        return switch (event) {
            case Event.MemberChanged changed
            when changed.member().status() == Status.LEFT ->
                new Harm(Kind.LEFT, changed.member().id(), groupOf(swarm, agent));
            case Event.MemberChanged changed -> harm(population, changed.member());
            case Event.DuplicateDetected duplicate
            when duplicate.silent() -> new Harm(Kind.SILENCED, population.id(agent));
            case Refused refused when refused.reason().provesFault() -> new Harm(Kind.BLAMED, refused.member());
            default -> null;
        };
    }

    private static @Nullable Harm harm(Population population, Member member) {
        if (member.status() == Status.DEAD) {
            return new Harm(Kind.DEAD, member.id());
        }
        return population.id(Population.indexOf(member)) == member.id() ? null : new Harm(Kind.MOVED, member.id());
    }

    private static long groupOf(Swarm swarm, int index) {
        Agent agent = swarm.agent(index);
        return agent == null ? 0 : Turn.groupOf(agent);
    }

    /**
     * Returns the first wrong conclusion of each kind, with their number.
     *
     * @param liveness whether to include those about liveness and addresses
     * @param stopped tests whether an agent has ever stopped
     * @param lied tests whether the agent with an id has ever lied, if only by tampering
     */
    public List<Violation> violations(boolean liveness, IntPredicate stopped, LongPredicate lied) {
        Swarm judged = Objects.requireNonNull(swarm, "no swarm is attached");
        Map<Harm, Occurrences> harms = new HashMap<>();
        BitSet regrouped = new BitSet();
        for (ShardSink sink : sinks) {
            sink.harms.forEach((harm, seen) -> harms.merge(harm, seen, Occurrences::plus));
            regrouped.or(sink.regrouped);
        }
        List<Violation> all = new ArrayList<>();
        for (Kind kind : Kind.values()) {
            IntPredicate applies = index -> switch (kind) {
                case DEAD, MOVED -> liveness && !stopped.test(index);
                case LEFT -> liveness && !stopped.test(index) && !regrouped.get(index);
                case SILENCED -> true;
                // without pair keys, anybody can send under its id
                case BLAMED ->
                    judged.plan().pairsMax() > 0
                            && !lied.test(judged.population().id(index));
            };
            Violation violation = harms.isEmpty() ? null : first(judged, kind, harms, applies);
            if (violation != null) {
                all.add(violation);
            }
        }
        return all;
    }

    private static @Nullable Violation first(
            Swarm swarm, Kind kind, Map<Harm, Occurrences> harms, IntPredicate applies) {
        Occurrences total = null;
        int subject = -1;
        for (int index = 0; index < swarm.capacity(); index++) {
            Occurrences seen = harms.get(
                    new Harm(kind, swarm.population().id(index), kind == Kind.LEFT ? groupOf(swarm, index) : 0));
            if (seen != null && swarm.honest(index) && applies.test(index)) {
                total = total == null ? seen : total.plus(seen);
                subject = total.nanos == seen.nanos && total.agent == seen.agent ? index : subject;
            }
        }
        if (total == null) {
            return null;
        }
        long round = (total.nanos - Swarm.EPOCH_NANOS)
                / swarm.plan().settings().gossip().intervalNanos();
        String what = "agent " + total.agent + " " + String.format(Locale.ROOT, kind.text, subject);
        return new Violation(
                kind.rule, round, what + (total.count > 1 ? ", and " + (total.count - 1) + " more like it" : ""));
    }
}
