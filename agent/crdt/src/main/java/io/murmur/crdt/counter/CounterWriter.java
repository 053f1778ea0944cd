package io.murmur.crdt.counter;

import io.murmur.crdt.part.Part;
import io.murmur.crdt.part.Parts;
import io.murmur.crdt.part.ValueKind;
import io.murmur.protocol.agent.Agent;
import io.murmur.protocol.agent.BatchOutcome;
import io.murmur.protocol.agent.EntryDraft;
import io.murmur.protocol.agent.Outcome;
import io.murmur.protocol.flow.Lane;
import io.murmur.protocol.host.AgentContext;
import io.murmur.protocol.host.Lifecycle;
import io.murmur.protocol.host.Timer;
import io.murmur.protocol.host.TimerKinds;
import io.murmur.protocol.host.WriteRejection;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.Scope;
import io.murmur.protocol.state.Version;
import io.murmur.protocol.wire.Bytes;
import java.math.BigInteger;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Adds to counters at one agent. An occasional addition is written at once. Those that follow within {@link
 * #COALESCE_NANOS} are acknowledged from memory and written together, with one signature.
 */
public final class CounterWriter {
    /** The maximum number of counters in a swarm. */
    public static final int COUNTERS_MAX = 1_024;

    /** The maximum number of shares of one counter in one period. */
    public static final int SHARES_MAX = 16_384;

    /** The maximum delay before an acknowledged addition is written. */
    static final long COALESCE_NANOS = 200_000_000L;

    /** The maximum number of counters with unwritten additions. It bounds the signatures in one input. */
    private static final int UNWRITTEN_MAX = 64;

    /** Short shares close at multiples of this time. */
    private static final long SHORT_MILLIS = 15_000;

    private final AgentContext local;
    private final long createdNanos;
    private final Map<String, OwnShare> shares = new HashMap<>();
    private final Map<String, OwnShare> unwritten = new LinkedHashMap<>();
    private final Receipts receipts;
    private boolean timerSet;

    /** Creates the writer, which recovers the receipts of earlier runs from their shares. */
    public CounterWriter(AgentContext local, Parts parts) {
        this.local = local;
        this.createdNanos = local.nowNanos();
        this.receipts = new Receipts(local);
        for (String name : parts.names(ValueKind.COUNTER, null, Integer.MAX_VALUE)) {
            parts.all(ValueKind.COUNTER, name).forEach(part -> receipts.recover(part, local.id()));
        }
    }

    /** Handles an applied part. A share that this agent gossiped but did not save may return after a restart. */
    public void onPart(Entry entry) {
        Part part = entry.owner() == local.id() ? Part.read(entry) : null;
        if (part != null && part.kind() == ValueKind.COUNTER) {
            receipts.recover(part, local.id());
        }
    }

    /**
     * Adds to a counter. The time of the input must be set.
     *
     * @param parts the index of the agent's state
     */
    public AddOutcome add(Agent agent, Parts parts, String name, Addition addition) {
        long amount = addition.amount();
        String id = addition.id();
        ValueKind other = parts.otherKind(ValueKind.COUNTER, name);
        if (other != null) {
            return new AddOutcome.WrongKind(other);
        }
        if (parts.size(ValueKind.COUNTER, name) == 0 && parts.count(ValueKind.COUNTER) >= COUNTERS_MAX) {
            return new AddOutcome.Exceeded(AddOutcome.Limit.COUNTERS);
        }
        OwnShare own = shares.containsKey(name) ? shares.get(name) : new OwnShare(name);
        own.refresh(parts, !unwritten.containsKey(name));
        Receipt receipt =
                id == null ? null : Receipt.of(name, id, amount, local.tools().hasher());
        Long counted = receipt == null ? null : receipts.amountOf(receipt);
        if (counted != null && counted != amount) {
            return new AddOutcome.IdReused(counted);
        }
        if (receipt != null && counted != null) {
            // Readers ignore a short share that came after its subtotal, which does not say whose shares it includes.
            boolean late = agent.confirmations(local.nowNanos()).wasLateSince(receipts.shortNanos(receipt));
            return late ? new AddOutcome.Unknown() : new AddOutcome.Repeated(own.total());
        }
        if (!receipts.isCompleteSince(addition.firstNanos())) {
            return new AddOutcome.Unknown();
        }
        if (overflows(own.total().sum(), amount)) {
            return new AddOutcome.Exceeded(AddOutcome.Limit.RANGE);
        }
        return append(agent, parts, own, addition, receipt);
    }

    private AddOutcome append(Agent agent, Parts parts, OwnShare own, Addition addition, @Nullable Receipt receipt) {
        String name = own.name();
        long deadline = Deadline.millis(parts, name);
        if (deadline > 0 && deadline <= local.wallMillis()) {
            return new AddOutcome.Expired();
        }
        Share open = own.openAt(versionMillis());
        Share share = open == null ? newShare(agent, own) : open;
        if (open == null && isFull(parts, name, share.endMillis())) {
            return new AddOutcome.Exceeded(AddOutcome.Limit.SHARES);
        }
        Total total = own.total().plus(addition.amount());
        Share next = share.plus(addition.amount(), receipt);
        // whole seconds, so that most additions to a busy counter need not extend it
        long wanted =
                addition.ttlMillis() == 0 ? 0 : Math.ceilDiv(local.wallMillis() + addition.ttlMillis(), 1_000) * 1_000;
        EntryDraft extension = wanted > deadline ? Deadline.draft(name, wanted) : null;
        // A full agent accepts only a replacement of the same length.
        if (extension == null
                && open != null
                && open.receipts().size() == next.receipts().size()
                && mayCoalesce(agent, name, own)) {
            coalesce(name, own, next);
        } else {
            WriteRejection reason = write(agent, name, own, next, extension);
            if (reason != null) {
                return new AddOutcome.Rejected(reason);
            }
        }
        if (receipt != null) {
            receipts.add(receipt, next);
        }
        return new AddOutcome.Added(total);
    }

    /** Concurrent additions may have left the range already. An addition towards it is always allowed. */
    private static boolean overflows(BigInteger value, long amount) {
        BigInteger next = value.add(BigInteger.valueOf(amount));
        return next.bitLength() >= Long.SIZE && next.signum() == Long.signum(amount);
    }

    /** Returns the time that a version would have, so that a share is never older than a plain write. */
    private long versionMillis() {
        return Math.max(local.wallMillis(), Version.millis(local.clock().last()));
    }

    private Share newShare(Agent agent, OwnShare own) {
        long periodMillis = agent.settings().gossip().tombstoneNanos() / 1_000_000;
        long endMillis = own.nextEnd(versionMillis(), periodMillis);
        // the longer an agent has run, the longer its shares, so that it leaves few tombstones
        long openMillis = (local.nowNanos() - createdNanos) / 1_000_000 / 4;
        long closeMillis =
                ((Math.max(versionMillis(), own.closedMillis()) + openMillis) / SHORT_MILLIS + 1) * SHORT_MILLIS;
        // lasting members fold nothing while one of them is absent
        boolean connected = agent.sync().isInSync()
                && (local.roster().isMixed()
                        || (local.roster().dead() == 0 && !agent.extension().isPartitioned()));
        return local.isEphemeral() && connected && closeMillis <= endMillis
                ? Share.closingAt(closeMillis, endMillis, local.nonce())
                : new Share(endMillis, local.id(), local.nonce(), Total.ZERO, List.of());
    }

    /** Counts only one period, so that a counter stays usable while a dead member prevents folding. */
    private static boolean isFull(Parts parts, String name, long endMillis) {
        return parts.size(ValueKind.COUNTER, name) >= SHARES_MAX
                && Counter.read(parts, name).shares().stream()
                                .filter(share -> share.endMillis() == endMillis)
                                .count()
                        >= SHARES_MAX;
    }

    /**
     * Returns whether an addition may be acknowledged from memory. Its later write cannot be rejected, and bypasses
     * back-pressure, so a busy or leaving agent must reject the addition now.
     */
    private boolean mayCoalesce(Agent agent, String name, OwnShare own) {
        int lane = Lane.of(own.share().key(name), 1);
        boolean accepts = agent.ready(local.nowNanos(), lane)
                && !agent.lifecycle().leaving()
                && agent.lifecycle() != Lifecycle.SILENT;
        boolean recent = local.nowNanos() - own.writtenNanos() < COALESCE_NANOS;
        // a later write would be outside the caller's trace
        return accepts
                && !local.tracer().hasCaller()
                && (unwritten.containsKey(name) || (recent && unwritten.size() < UNWRITTEN_MAX));
    }

    private void coalesce(String name, OwnShare own, Share next) {
        own.update(next);
        unwritten.put(name, own);
        if (!timerSet) {
            timerSet = true;
            local.schedule(COALESCE_NANOS, Timer.token(TimerKinds.COUNTERS, 0));
        }
    }

    /** Returns why nothing was written, or null. */
    private @Nullable WriteRejection write(
            Agent agent, String name, OwnShare own, Share next, @Nullable EntryDraft extension) {
        if (unwritten.containsKey(name)) {
            flush(agent); // the next share may be a new one, which lacks these additions
        }
        WriteRejection rejection = put(agent, name, next, extension);
        if (rejection == null) {
            own.update(next);
            own.written(local.nowNanos());
            if (shares.put(name, own) == null && shares.size() > 2 * COUNTERS_MAX) { // most names are deleted
                shares.values().removeIf(old -> !unwritten.containsKey(old.name()));
            }
        }
        return rejection;
    }

    private @Nullable WriteRejection put(Agent agent, String name, Share share, @Nullable EntryDraft extension) {
        if (extension == null) {
            Outcome outcome = agent.put(local.nowNanos(), share.key(name), share.value(), Scope.SWARM);
            return outcome instanceof Outcome.Rejected rejected ? rejected.reason() : null;
        }
        EntryDraft draft =
                new EntryDraft(Bytes.of(share.key(name)), new EntryDraft.Value(Bytes.of(share.value())), Scope.SWARM);
        BatchOutcome outcome = agent.write(local.nowNanos(), List.of(extension, draft));
        return outcome instanceof BatchOutcome.Rejected rejected ? rejected.reason() : null;
    }

    /** Writes all acknowledged additions now, and returns whether there were any. The time must be set. */
    public boolean flush(Agent agent) {
        boolean any = !unwritten.isEmpty();
        flush();
        agent.runPending();
        return any;
    }

    /** Writes all acknowledged additions at the end of the current input. */
    public void flush() {
        unwritten.forEach((name, own) -> {
            local.writeAcknowledged(
                    Bytes.of(own.share().key(name)), Bytes.of(own.share().value()), Scope.SWARM);
            own.written(local.nowNanos());
        });
        unwritten.clear();
    }

    /** Handles the timer of kind {@link TimerKinds#COUNTERS}. */
    public void fire() {
        timerSet = false;
        flush();
    }
}
