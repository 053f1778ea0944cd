package io.murmur.crdt;

import io.murmur.crdt.counter.Counter;
import io.murmur.crdt.part.Part;
import io.murmur.crdt.part.PartKey;
import io.murmur.crdt.part.Parts;
import io.murmur.crdt.part.ValueKind;
import io.murmur.protocol.host.AgentContext;
import io.murmur.protocol.host.Extension;
import io.murmur.protocol.state.Entry;
import org.jspecify.annotations.Nullable;

/** A protocol extension that keeps values that merge. They work alike in a flat swarm and in a tree. */
public abstract class MergingExtension implements Extension {
    protected final AgentContext local;

    /** Null until the agent meets a value that merges. */
    private @Nullable MergingValues merging;

    protected MergingExtension(AgentContext local) {
        this.local = local;
    }

    /** Returns the agent's values that merge, creating the component if necessary. */
    public final MergingValues merging() {
        if (merging == null) {
            merging = new MergingValues(local);
        }
        return merging;
    }

    /** Returns the index of the parts in the agent's state, or null if the agent has never had one. */
    public final @Nullable Parts parts() {
        return merging == null ? null : merging.parts();
    }

    @Override
    public final void onSettled(long settledMillis, long retentionMillis) {
        if (merging != null) {
            merging.onSettled(settledMillis, retentionMillis);
        }
    }

    @Override
    public final void onConnected(long spreadMillis, long waitMillis) {
        if (merging != null && leadsSwarm()) { // the wait is too short for all agents to take turns
            merging.onConnected(spreadMillis, waitMillis);
        }
    }

    @Override
    public final void onAlone(long spreadMillis, long waitMillis) {
        if (merging != null) {
            merging.expire(spreadMillis, waitMillis);
        }
    }

    /** Returns whether this agent acts for the swarm. In a flat one, that is the lasting member with the lowest id. */
    protected boolean leadsSwarm() {
        return local.roster().isFirstLasting(local.id());
    }

    @Override
    public final boolean isObsolete(Entry entry) {
        Part part = merging == null ? null : Part.read(entry);
        return part != null
                && part.kind() == ValueKind.COUNTER
                && Counter.read(merging().parts(), part.name()).ignores(part);
    }

    @Override
    public final boolean isRanked(Entry entry) {
        return merging != null && PartKey.isPart(entry);
    }

    /**
     * Returns whether one entry of a part came after another, whatever their versions. The repair of versions after a
     * wrong clock can reorder them, which would lose additions or an extension, or undo a removal. A counter's
     * tombstone has no number of additions, so only versions order it.
     */
    @Override
    public final boolean outranks(Entry one, Entry other) {
        if (one.isTombstone()) { // a tag is written once, so its deletion came later
            Part part = Part.read(other);
            return part != null && part.kind().isTagged();
        }
        return Counter.isLaterShare(one, other) || Counter.isLaterDeadline(one, other);
    }

    @Override
    public void leave() {
        if (merging != null) {
            merging.leave();
        }
    }

    /** Must be called for every entry that is applied, or restored at the start. */
    protected final void onPossiblePart(Entry entry) {
        if (PartKey.isPart(entry)) {
            merging().onPart(entry);
        }
    }
}
