package io.murmur.crdt;

import io.murmur.crdt.counter.Counter;
import io.murmur.crdt.counter.Fences;
import io.murmur.crdt.part.Part;
import io.murmur.crdt.part.Parts;
import io.murmur.crdt.part.ValueKind;
import io.murmur.protocol.agent.Agent;
import io.murmur.protocol.agent.BatchOutcome;
import io.murmur.protocol.agent.EntryDraft;
import io.murmur.protocol.host.AgentContext;
import io.murmur.protocol.host.WriteRejection;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.Scope;
import io.murmur.protocol.state.State;
import io.murmur.protocol.wire.Bytes;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Turns one change into entries, and writes them atomically.
 *
 * <p>A write to an element either lists each earlier write that it knows of, or deletes it. An agent that has only the
 * latest part can therefore remove the element without an older part reappearing.
 */
public final class ValueWriter {
    /** The maximum number of elements in a set, or fields in a map. Concurrent writers may exceed it together. */
    public static final int ELEMENTS_MAX = 100_000;

    /** The maximum number of parts that one change deletes. */
    public static final int DELETIONS_MAX = 128;

    private final AgentContext local;
    private final Agent agent;
    private final Parts parts;

    ValueWriter(AgentContext local, Agent agent, Parts parts) {
        this.local = local;
        this.agent = agent;
        this.parts = parts;
    }

    ChangeOutcome apply(ValueChange change) {
        ValueKind other = parts.otherKind(change.kind(), change.name());
        if (other != null) {
            return new ChangeOutcome.WrongKind(other);
        }
        return switch (change) {
            case ValueChange.Put put -> put(put.kind(), put.name(), List.of(put));
            case ValueChange.PutAll all ->
                put(
                        all.kind(),
                        all.name(),
                        all.puts().stream().filter(this::differs).toList());
            case ValueChange.Remove remove -> remove(remove);
            case ValueChange.Offer offer -> offer(offer);
            case ValueChange.DeleteCounter(String name) -> deleteCounter(name);
        };
    }

    private ChangeOutcome deleteCounter(String name) {
        List<Part> batch = Counter.read(parts, name)
                .inOrderOfDeletion()
                .limit(DELETIONS_MAX)
                .toList();
        if (batch.isEmpty()) {
            return new ChangeOutcome.Absent();
        }
        List<EntryDraft> drafts = Stream.concat(
                        batch.stream().map(part -> Bytes.of(part.entry().keyBytes())),
                        Fences.keys(name, batch, local.wallMillis()).stream())
                .map(key -> new EntryDraft(key, new EntryDraft.Deletion(), Scope.SWARM))
                .toList();
        ChangeOutcome outcome = write(drafts);
        // A fence takes room, and a full agent must be able to delete.
        boolean isFull = outcome.equals(new ChangeOutcome.Rejected(WriteRejection.FULL));
        return isFull ? write(drafts.subList(0, batch.size())) : outcome;
    }

    private boolean differs(ValueChange.Put put) {
        List<Part> current =
                Siblings.of(parts, put.kind(), put.name(), put.element()).current();
        return current.isEmpty() || !current.getFirst().value().equals(put.value());
    }

    private ChangeOutcome put(ValueKind kind, String name, List<ValueChange.Put> puts) {
        List<EntryDraft> drafts = new ArrayList<>();
        int size = parts.size(kind, name);
        for (ValueChange.Put put : puts) {
            List<Long> seen = undeletedTags(kind, name, put.element());
            if (seen.isEmpty() && size++ >= ELEMENTS_MAX) {
                return new ChangeOutcome.TooManyElements();
            }
            if (put.value().length() > local.state().limits().valueBytesMax() - Part.HEADER_BYTES_MAX) {
                return new ChangeOutcome.Rejected(WriteRejection.VALUE_SIZE); // however few tags this write lists
            }
            int listed = Math.min(seen.size(), Part.SUPERSEDED_MAX);
            // A tag is never reused, so the tombstone of an earlier write cannot delete this one.
            Bytes key = Part.key(kind, name, put.element(), local.nonce());
            drafts.add(draft(key, Part.encode(seen.subList(0, listed), put.value())));
            drafts.addAll(deletions(kind, name, put.element(), seen.subList(listed, seen.size())));
        }
        return drafts.isEmpty() ? new ChangeOutcome.Written(List.of()) : write(drafts);
    }

    /**
     * Also deletes the listed parts that have yet to arrive, which would bring the element back. The clock has observed
     * a newer part, so these tombstones win.
     */
    private ChangeOutcome remove(ValueChange.Remove remove) {
        List<Long> seen = undeletedTags(remove.kind(), remove.name(), remove.element());
        return seen.isEmpty()
                ? new ChangeOutcome.Absent()
                : write(deletions(remove.kind(), remove.name(), remove.element(), seen));
    }

    private ChangeOutcome offer(ValueChange.Offer offer) {
        Part current = parts.extreme(offer.kind(), offer.name());
        if (current != null
                && (offer.kind() == ValueKind.MAXIMUM
                        ? current.number() >= offer.number()
                        : current.number() <= offer.number())) {
            return new ChangeOutcome.Unchanged(current);
        }
        return write(List.of(draft(Part.key(offer.kind(), offer.name(), offer.number()), Bytes.NONE)));
    }

    /** Returns the tags of an element's parts, newest first, and then those that they list and that have yet to arrive. */
    private List<Long> undeletedTags(ValueKind kind, String name, String element) {
        List<Part> held = Siblings.of(parts, kind, name, element).all();
        Set<Long> tags = new LinkedHashSet<>();
        held.forEach(part -> tags.add(part.tag()));
        State state = local.state();
        for (Part part : held) {
            if (part.entry().version() <= state.watermark()) {
                continue; // what it lists is older still, and arrives only after a partition beyond the horizon
            }
            for (long tag : part.superseded()) {
                if (!tags.contains(tag) && !hasEntry(Part.key(kind, name, element, tag))) {
                    tags.add(tag);
                }
            }
        }
        return List.copyOf(tags);
    }

    private boolean hasEntry(Bytes key) {
        return local.state().get(Scope.SWARM, key.toArray(), local.tools().hasher()) != null;
    }

    /** The oldest goes first, so that a peer does not see it again when the newer one is deleted. */
    private static List<EntryDraft> deletions(ValueKind kind, String name, String element, List<Long> newestFirst) {
        List<EntryDraft> drafts = new ArrayList<>();
        for (long tag : newestFirst.reversed()) {
            drafts.add(new EntryDraft(Part.key(kind, name, element, tag), new EntryDraft.Deletion(), Scope.SWARM));
        }
        return drafts;
    }

    private static EntryDraft draft(Bytes key, Bytes value) {
        return new EntryDraft(key, new EntryDraft.Value(value), Scope.SWARM);
    }

    private ChangeOutcome write(List<EntryDraft> drafts) {
        return switch (agent.write(local.nowNanos(), drafts)) {
            case BatchOutcome.Written(List<Entry> entries) -> new ChangeOutcome.Written(entries);
            case BatchOutcome.Rejected(WriteRejection reason, int _) -> new ChangeOutcome.Rejected(reason);
        };
    }
}
