package io.murmur.hierarchical.voting.chain;

import io.murmur.hierarchical.TimerKinds;
import io.murmur.hierarchical.voting.epoch.Revocation;
import io.murmur.hierarchical.voting.epoch.SignedEpoch;
import io.murmur.hierarchical.voting.proof.Certificate;
import io.murmur.hierarchical.voting.proof.Evidence;
import io.murmur.protocol.host.AgentContext;
import io.murmur.protocol.host.Timer;
import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.Scope;
import io.murmur.protocol.wire.Bytes;
import java.util.Map;
import java.util.TreeMap;

/**
 * Tells the swarm what all voters know: certificates, epochs, evidence. One voter does it at once. The others do it one after
 * another as long as nobody has. An agent that has just lost its vote still does its part: the new voters may wait for it.
 */
public final class ChainPublisher {
    private static final long TURN_NANOS = 1_000_000_000L;

    /** The timer of notices. Those of voters have the numbers above. */
    public static final long TIMER = Timer.token(TimerKinds.DECISIONS, 0);

    private final AgentContext local;
    private final Hash identity;
    private final Map<String, Waiting> waiting = new TreeMap<>();
    private boolean isTicking;

    private record Waiting(Bytes value, long dueNanos) {}

    public ChainPublisher(AgentContext local, Hash identity) {
        this.local = local;
        this.identity = identity;
    }

    /**
     * Takes a certificate that is to be told.
     *
     * @param turn how many others tell it before this agent does
     */
    public void certificate(Certificate certificate, int turn) {
        plan(DecisionNames.certificate(certificate.block()), certificate.encode(), turn);
    }

    /** Takes an epoch that is to be told. */
    public void epoch(SignedEpoch founding, int turn) {
        plan(DecisionNames.epoch(founding.epoch()), founding.encode(), turn);
    }

    /** Takes evidence that is to be told. */
    public void evidence(Evidence evidence, int turn) {
        plan(DecisionNames.evidence(evidence), evidence.encode(), turn);
    }

    /** Schedules the publication of a revocation. */
    void revocation(String name, Revocation revocation, int turn) {
        plan(name, revocation.encode(), turn);
    }

    private void plan(String name, Bytes value, int turn) {
        if (!isTold(name, value)) {
            Waiting planned = new Waiting(value, local.nowNanos() + turn * TURN_NANOS);
            if (waiting.putIfAbsent(name, planned) == null && turn == 0) {
                write(name, planned);
            }
        }
    }

    private void write(String name, Waiting due) {
        local.write(Bytes.of(DecisionNames.key(identity, name)), due.value());
    }

    private boolean isTold(String name, Bytes value) {
        Entry told = local.state()
                .get(
                        Scope.SWARM,
                        DecisionNames.key(identity, name),
                        local.tools().hasher());
        return told != null && !told.isTombstone() && Bytes.of(told.value()).equals(value);
    }

    /** Returns what this agent is to tell under this name, unless another one does; {@link Bytes#NONE} for nothing. */
    public Bytes awaited(String name) {
        Waiting planned = waiting.get(name);
        return planned == null ? Bytes.NONE : planned.value();
    }

    /** Takes the news that the state holds a genuine entry of this name. */
    public void learnt(String name) {
        waiting.remove(name);
    }

    /** Writes what is due. What there was no room for is tried again. */
    public void fire() {
        isTicking = false;
        waiting.forEach((name, each) -> {
            if (each.dueNanos() <= local.nowNanos()) {
                write(name, each);
            }
        });
    }

    /** Sets the timer as long as something waits. */
    public void settle() {
        if (!isTicking && !waiting.isEmpty()) {
            isTicking = true;
            long nextNanos = waiting.values().stream()
                    .mapToLong(Waiting::dueNanos)
                    .filter(due -> due > local.nowNanos())
                    .min()
                    .orElse(local.nowNanos() + TURN_NANOS);
            local.schedule(nextNanos - local.nowNanos(), TIMER);
        }
    }

    /** Returns whether nothing waits to be told. */
    public boolean isDone() {
        return waiting.isEmpty();
    }
}
