package io.murmur.hierarchical.query.facts;

import io.murmur.hierarchical.tree.group.LocalGroup;
import io.murmur.hierarchical.tree.group.LocalGroups;
import io.murmur.protocol.host.AgentContext;
import io.murmur.protocol.host.Lifecycle;
import io.murmur.protocol.host.MutableContext;
import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.roster.Member;
import io.murmur.protocol.roster.Roster;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.Kind;
import io.murmur.protocol.state.Origin;
import io.murmur.protocol.state.Scope;
import io.murmur.protocol.state.State;
import io.murmur.protocol.wire.Bytes;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Maintains the group-scoped facts in an agent's state, which have no expiry. Two rules take its place:
 * <ul>
 * <li>An agent stores only the facts of members that have not left its group. It drops the others without a tombstone,
 *     and does not accept them again. Rosters converge, so states do too.
 * <li>An agent's own facts are those that it last wrote. It rewrites one that disappears from its state, and
 *     deletes one that reappears.
 * </ul>
 */
public final class FactKeeper {
    private final MutableContext local;
    private final LocalGroups groups;

    /** This agent's facts. A tombstone stands for a deletion that has yet to be written. */
    private List<Entry> own = List.of();
    /** The group at the last check. */
    private long group;
    /** Whether the group may lack this agent's facts, so that gossiping them is faster than repair. */
    private boolean arrived;

    private @Nullable State checked;
    private @Nullable Roster swept;

    public FactKeeper(MutableContext local, LocalGroups groups) {
        this.local = local;
        this.groups = groups;
        this.group = local.group();
    }

    /** Returns whether a starting agent needs a keeper before it meets a fact or joins a group. */
    public static boolean isNeeded(AgentContext local) {
        return local.peers() == 0 || local.state().size(Scope.GROUP) > 0;
    }

    /** Adopts this agent's facts in its initial state. An agent that starts with its group's roster writes nothing. */
    public void start() {
        local.state().forEach(Scope.GROUP, this::onWritten);
        group = local.group();
        arrived = local.peers() == 0;
        swept = arrived ? null : local.roster();
    }

    /** Returns whether an entry sets or deletes a group-scoped fact. */
    public static boolean isFact(Entry entry) {
        return entry.scope() == Scope.GROUP && FactNames.of(entry) != null;
    }

    /**
     * Returns whether an entry is a fact of an agent that the roster does not list, or lists as gone. Only the owner
     * could sign its tombstone. Such a fact is therefore dropped, and refused when it arrives, so that a member that
     * still has it cannot bring it back.
     */
    public static boolean isForeign(AgentContext local, Entry entry) {
        if (entry.scope() != Scope.GROUP || entry.owner() == local.id()) {
            return false;
        }
        Member owner = local.roster().find(entry.owner());
        return (owner == null || owner.isGone()) && isFact(entry);
    }

    /** Records a local write, before {@link #onApplied}. */
    public void onWritten(Entry entry) {
        if (entry.owner() == local.id() && isFact(entry)) {
            replace(entry.key(), entry.kind() == Kind.INLINE ? entry : null);
        }
    }

    /** Schedules the deletion of a fact that only an earlier run of this agent has written. */
    @SuppressWarnings("ReferenceEquality") // rosters are immutable
    public void onApplied(Entry fact) {
        if (swept != local.roster()) {
            swept = null; // a split may restore the swept roster before the next tick
        }
        if (fact.owner() == local.id()
                && isFact(fact)
                && !fact.isTombstone()
                && own.stream().noneMatch(known -> known.key().equals(fact.key()))) {
            Origin origin = new Origin(fact.version(), local.id(), Scope.GROUP);
            replace(
                    fact.key(),
                    Entry.tombstone(origin, fact.keyBytes(), local.tools().hasher()));
        }
    }

    private void replace(Hash key, @Nullable Entry fact) {
        List<Entry> next = new ArrayList<>(own);
        next.removeIf(known -> known.key().equals(key));
        if (fact != null) {
            next.add(fact);
        }
        own = List.copyOf(next);
    }

    /** Called when the agent enters a group as a new member. The facts of its former group must not come along. */
    public void onJoined() {
        group = local.group();
        arrived = true;
        dropForeign();
    }

    /** Runs once per report interval. Reads no entry unless the roster or the state has changed. */
    @SuppressWarnings("ReferenceEquality") // rosters and states are immutable
    public void tick() {
        LocalGroup membership = groups.at(0);
        if (membership != null && group != local.group()) {
            arrived |= membership.replaced() == 0; // both halves of a split keep the state
            group = local.group();
        }
        sweep();
        boolean announces = arrived && local.peers() > 0;
        if ((announces || checked != local.state()) && !local.lifecycle().leaving()) {
            arrived &= !announces;
            checked = rewrite(announces) ? null : local.state(); // a write may be rejected, so check again
        }
    }

    /** Drops facts at once while members come and go, because no newcomer could match a state that has them. */
    @SuppressWarnings("ReferenceEquality") // rosters are immutable
    public void afterInput() {
        Roster roster = local.roster();
        if (swept != roster && (roster.ephemeral() > 0 || (swept != null && swept.ephemeral() > 0))) {
            sweep();
        }
    }

    @SuppressWarnings("ReferenceEquality") // rosters are immutable
    private void sweep() {
        if (swept != local.roster() && local.lifecycle() != Lifecycle.JOINING) {
            swept = local.roster();
            dropForeign();
        }
    }

    private void dropForeign() {
        List<Hash> keys = new ArrayList<>();
        local.state().forEach(Scope.GROUP, entry -> {
            if (isForeign(local, entry)) {
                keys.add(entry.key());
            }
        });
        if (!keys.isEmpty()) {
            local.state(local.state().without(keys));
            local.observe(new FactEvent.Dropped(keys.size()));
        }
    }

    /** Writes this agent's facts: all, or those that differ from the state. Returns whether there were any. */
    private boolean rewrite(boolean all) {
        int count = 0;
        for (Entry fact : own) {
            if (all || !isStored(fact)) {
                local.write(Bytes.of(fact.keyBytes()), fact.isTombstone() ? null : Bytes.of(fact.value()), Scope.GROUP);
                count++;
            }
        }
        if (count > 0) {
            local.observe(new FactEvent.Rewritten(count));
        }
        return count > 0;
    }

    /** Compares values, because the correction of a clock changes versions. */
    private boolean isStored(Entry fact) {
        Entry stored = local.state().get(fact.key());
        return stored != null
                && !fact.isTombstone()
                && (stored.equals(fact)
                        || (stored.kind() == Kind.INLINE && Arrays.equals(stored.value(), fact.value())));
    }
}
