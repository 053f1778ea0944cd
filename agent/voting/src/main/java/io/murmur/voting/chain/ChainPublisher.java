package io.murmur.voting.chain;

import io.murmur.protocol.host.AgentContext;
import io.murmur.protocol.host.Timer;
import io.murmur.protocol.host.TimerKinds;
import io.murmur.protocol.identity.Revocation;
import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.Scope;
import io.murmur.protocol.wire.Bytes;
import io.murmur.voting.epoch.SignedEpoch;
import io.murmur.voting.proof.Certificate;
import io.murmur.voting.proof.Evidence;
import java.util.Map;
import java.util.TreeMap;

/**
 * Publishes certificates, epochs and evidence as entries. Voters take turns a second apart, and stop once the entry
 * exists. An agent that has just lost its vote still takes its turn, because the new voters may depend on it.
 */
public final class ChainPublisher {
    private static final long TURN_NANOS = 1_000_000_000L;

    /** The publisher's timer. The timers of voters have higher numbers. */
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
     * Schedules the publication of a certificate.
     *
     * @param turn the number of voters whose turn comes before this agent's
     */
    public void certificate(Certificate certificate, int turn) {
        schedule(DecisionNames.certificate(certificate.block()), certificate.encode(), turn);
    }

    /** Schedules the publication of an epoch. */
    public void epoch(SignedEpoch signedEpoch, int turn) {
        schedule(DecisionNames.epoch(signedEpoch.epoch()), signedEpoch.encode(), turn);
    }

    /** Schedules the publication of evidence. */
    public void evidence(Evidence evidence, int turn) {
        schedule(DecisionNames.evidence(evidence), evidence.encode(), turn);
    }

    /** Schedules the publication of a revocation. */
    void revocation(String name, Revocation revocation, int turn) {
        schedule(name, revocation.encode(), turn);
    }

    private void schedule(String name, Bytes value, int turn) {
        if (!isPublished(name, value)) {
            Waiting planned = new Waiting(value, local.nowNanos() + turn * TURN_NANOS);
            if (waiting.putIfAbsent(name, planned) == null && turn == 0) {
                write(name, planned);
            }
        }
    }

    private void write(String name, Waiting due) {
        local.write(Bytes.of(DecisionNames.key(identity, name)), due.value());
    }

    private boolean isPublished(String name, Bytes value) {
        Entry published = local.state()
                .get(
                        Scope.SWARM,
                        DecisionNames.key(identity, name),
                        local.tools().hasher());
        return published != null
                && !published.isTombstone()
                && Bytes.of(published.value()).equals(value);
    }

    /** Returns the value that is scheduled under a name; {@link Bytes#NONE} if there is none. */
    public Bytes pending(String name) {
        Waiting planned = waiting.get(name);
        return planned == null ? Bytes.NONE : planned.value();
    }

    /** Cancels a publication, because the state contains a valid entry of this name. */
    public void onPublished(String name) {
        waiting.remove(name);
    }

    /** Writes the entries that are due. A rejected write is retried on the next timer. */
    public void fire() {
        isTicking = false;
        waiting.forEach((name, each) -> {
            if (each.dueNanos() <= local.nowNanos()) {
                write(name, each);
            }
        });
    }

    /** Sets the timer while any publication is pending. */
    public void afterInput() {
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

    /** Returns whether no publication is pending. */
    public boolean isDone() {
        return waiting.isEmpty();
    }
}
