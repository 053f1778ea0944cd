package io.murmur.hierarchical.tree.spread;

import io.murmur.hierarchical.tree.model.Contact;
import io.murmur.hierarchical.tree.model.Descriptor;
import io.murmur.hierarchical.tree.wire.SpreadMessage;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.wire.CreationContext;
import io.murmur.protocol.wire.DatagramWriter;
import io.murmur.protocol.wire.SealedRun;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The entries for one agent, with their job. Ordered by urgency, then by descending job level, then by age. */
final class OutgoingBatch implements Comparable<OutgoingBatch> {
    /** The bytes available for entries in a datagram with a job. */
    private static final int CAPACITY_BYTES = 1_000;

    final Target target;
    private final List<Load> loads = new ArrayList<>(1);
    private final long sequence;
    private boolean urgent;
    private int bytes;
    /** The job's number, the same for every attempt. */
    int number;

    /** In a stream, the time until which the batch waits for more entries. */
    long lingersUntilNanos;

    int attempts;
    long sentNanos;

    /**
     * The destination and job of a batch.
     *
     * @param to the preferred recipient
     * @param group the group whose other nodes can replace the recipient, or null
     * @param carry the job; null for the last hop
     */
    record Target(Contact to, @Nullable Descriptor group, SpreadMessage.@Nullable Carry carry) {
        /** Omits the group, whose hash covers all of its nodes. */
        @Override
        public int hashCode() {
            return 31 * Long.hashCode(to.id()) + Objects.hashCode(carry);
        }

        @Override
        public boolean equals(@Nullable Object other) {
            return other instanceof Target target
                    && to.equals(target.to)
                    && Objects.equals(carry, target.carry)
                    && Objects.equals(group, target.group);
        }

        /** Returns the recipient of an attempt: the preferred one twice, then the group's other nodes in turn. */
        Contact at(int attempt) {
            if (group == null || attempt < 2) {
                return to;
            }
            int number = group.numberOf(to.id()) + (attempt - 1) * stride();
            return Objects.requireNonNull(
                    group.node(Math.floorMod(number, group.nodes().size())));
        }

        /**
         * Returns the offset to the next node to try. Skips nodes that have their own copy to forward, if there are
         * others.
         */
        private int stride() {
            int copies = carry == null ? 0 : carry.copies();
            return group != null && copies > 0 && copies < group.nodes().size() ? copies : 1;
        }
    }

    /** An entry with its expiry record, hop count and trace context. */
    record Load(
            Entry entry,
            @Nullable Entry expiryRecord,
            int hops,
            @Nullable CreationContext context) {
        /** Returns this load without its context. */
        Load untraced() {
            return context == null ? this : new Load(entry, expiryRecord, hops, null);
        }
    }

    OutgoingBatch(Target target, long sequence) {
        this.target = target;
        this.sequence = sequence;
    }

    /** Returns a batch that precedes all others. */
    static OutgoingBatch urgent(Target target, long sequence) {
        OutgoingBatch batch = new OutgoingBatch(target, sequence);
        batch.urgent = true;
        return batch;
    }

    private int level() {
        SpreadMessage.Carry carry = target.carry();
        return carry == null ? -1 : carry.job().level();
    }

    /**
     * Returns the backoff exponent. The timeout doubles with each attempt. Above level 1, where other groups depend on
     * the job, it doubles only from the third attempt, which goes to another node.
     */
    int doublings() {
        return Math.max(0, attempts - (level() > 1 ? 2 : 1));
    }

    /** Returns whether the job covers more than the recipient's own group. */
    boolean coversOtherGroups() {
        return level() > 0;
    }

    @Override
    public int compareTo(OutgoingBatch other) {
        int order = urgent != other.urgent
                ? Boolean.compare(other.urgent, urgent)
                : Integer.compare(other.level(), level());
        return order != 0 ? order : Long.compare(sequence, other.sequence);
    }

    /** Returns whether an agent was the recipient of one of the attempts so far. */
    boolean wasSentTo(long agent) {
        for (int attempt = 0; attempt < attempts; attempt++) {
            if (target.at(attempt).id() == agent) {
                return true;
            }
        }
        return false;
    }

    List<Load> loads() {
        return loads;
    }

    /** Returns the first entry with a context, or else the first. */
    Entry tracedEntry() {
        return loads.stream()
                .filter(load -> load.context() != null)
                .findFirst()
                .orElse(loads.getFirst())
                .entry();
    }

    /** Adds an entry if it fits, with its expiry record unless no batch holds both. The first one always fits. */
    boolean add(Load load) {
        int alone = Math.min(DatagramWriter.pushBytes(load.entry(), load.context()), CAPACITY_BYTES);
        Entry record = missingRecord(load, CAPACITY_BYTES - alone);
        Load before = record == null ? null : new Load(record, null, load.hops(), null);
        Load last = loads.isEmpty() ? null : loads.getLast();
        int needed = before == null ? bytesAfter(last, load) : bytesAfter(last, before) + bytesAfter(before, load);
        if (last != null && bytes + needed > CAPACITY_BYTES) {
            return false;
        }
        if (before != null) {
            loads.add(before);
        }
        loads.add(load);
        bytes += needed;
        return true;
    }

    private int bytesAfter(@Nullable Load last, Load load) {
        if (last != null && last.hops() == load.hops() && last.context() == null && load.context() == null) {
            return Math.min(SealedRun.bytesAfter(last.entry(), load.entry()), CAPACITY_BYTES);
        }
        return Math.min(DatagramWriter.pushBytes(load.entry(), load.context()), CAPACITY_BYTES);
    }

    private @Nullable Entry missingRecord(Load load, int bytesMax) {
        Entry record = load.expiryRecord();
        boolean missing = record != null
                && DatagramWriter.pushBytes(record) <= bytesMax
                && loads.stream().noneMatch(other -> other.entry().equals(record));
        return missing ? record : null;
    }

    /** Returns whether another entry like the last would not fit. */
    boolean isFull() {
        return bytes + loads.getLast().entry().unsealedLength() > CAPACITY_BYTES;
    }

    /** Returns whether an entry fits into a datagram with a job. Larger entries are offered instead. */
    static boolean fits(Entry entry) {
        return DatagramWriter.pushBytes(entry) <= CAPACITY_BYTES;
    }
}
