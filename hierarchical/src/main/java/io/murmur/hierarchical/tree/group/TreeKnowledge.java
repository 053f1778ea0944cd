package io.murmur.hierarchical.tree.group;

import io.murmur.hierarchical.tree.election.HardState;
import io.murmur.hierarchical.tree.model.Contact;
import io.murmur.hierarchical.tree.model.Descriptor;
import io.murmur.hierarchical.tree.model.KnownTree;
import io.murmur.hierarchical.tree.model.SwarmTerm;
import io.murmur.protocol.host.MutableContext;
import io.murmur.protocol.host.ValueInterner;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * What an agent knows of the tree: its present view, the swarm's term and the groups that it has left. This is the
 * superclass of {@link LocalGroups}, and not a field, so that it costs an idle agent no object.
 */
public abstract sealed class TreeKnowledge implements Supplier<KnownTree>, ValueInterner permits LocalGroups {
    final MutableContext local;
    final HierarchySettings settings;
    final ElectionStore store;
    private final ValueInterner interner;
    /** Null until the agent leaves or abandons a group. */
    private @Nullable FormerGroups former;

    private SwarmTerm swarmTerm;
    /** Whether the agent has entered a group or dropped its units, and has not heard of the swarm's leader since. */
    private boolean unconfirmed;

    /** Whether an earlier tree had other groups, or the agent left it before it knew that. */
    private boolean hadOtherGroups;

    private KnownTree tree;
    private final boolean preformed;

    private long reportedTo;
    private long reachedNanos = Long.MAX_VALUE;

    TreeKnowledge(
            MutableContext local,
            HierarchySettings settings,
            ElectionStore store,
            ValueInterner interner,
            KnownTree tree) {
        this.local = local;
        this.settings = settings;
        this.store = store;
        this.interner = interner;
        this.tree = tree;
        this.preformed = tree.unit(0) != null;
        this.swarmTerm = preformed ? interner.intern(SwarmTerm.of(tree.chain().getLast())) : store.swarmTerm();
    }

    public HierarchySettings settings() {
        return settings;
    }

    public KnownTree tree() {
        return tree;
    }

    @Override
    public KnownTree get() {
        return tree;
    }

    /** Returns whether the agent started in a preformed tree, whose agents all start together. */
    public boolean isPreformed() {
        return preformed;
    }

    /** Replaces the view of the tree, and records the units that the agent leaves. */
    @SuppressWarnings("ReferenceEquality") // an unchanged tree is already interned
    public void tree(KnownTree next) {
        if (next != tree) {
            assert IntStream.range(0, next.chain().size())
                            .allMatch(level -> next.chain().get(level).level() == level)
                    : "the chain skips a level";
            hadOtherGroups |= tree.top() > 0;
            rememberUnits(next);
            LostGroupResolver.onChange((LocalGroups) this, tree, next);
            tree = interner.intern(next);
        }
    }

    private void rememberUnits(KnownTree next) {
        for (int level = 1; level <= Math.max(tree.top(), next.top()); level++) {
            Descriptor unit = tree.unit(level);
            Descriptor now = next.unit(level);
            if (unit != null && (now == null || now.group() != unit.group())) {
                former().leaveUnit(unit);
            }
            Descriptor before = unit == null ? pendingUnit(level) : unit;
            if (before != null && now != null && now.group() != before.group()) {
                former().regroupedNanos = local.nowNanos();
            }
        }
    }

    /** Returns a unit of the tree that the agent has yet to find again after a restart or an outage, or null. */
    abstract @Nullable Descriptor pendingUnit(int level);

    /** Returns whether the agent takes a level for the top, but has yet to account for a former unit above it. */
    public boolean mayLackUnitAbove(int level) {
        return level == tree.top() && pendingUnit(level + 1) != null;
    }

    /** Records that this leader attaches its group or unit to a parent, which need not be the one that lists it. */
    public void onAttached(Descriptor parent) {
        Descriptor before = pendingUnit(parent.level());
        if (before != null && before.group() != parent.group()) {
            former().attachedNanos = local.nowNanos();
        }
    }

    /** Returns whether this leader's former parent may still add its last report to a count. */
    public boolean mayBeCountedTwice() {
        return former != null && mayStillList(former.attachedNanos);
    }

    /** Returns whether a former unit may still ask this agent's group. A follower cannot tell a move from a split. */
    public boolean mayBeAskedTwice() {
        return former != null && mayStillList(former.regroupedNanos);
    }

    /** A unit is lost unless it has a leader within one timeout, and that leader unlists a silent group after another. */
    private boolean mayStillList(long leftNanos) {
        return leftNanos > local.nowNanos() - 2 * settings.formation().vanishedNanos() - local.patienceNanos();
    }

    /** Returns the last known nodes of this agent's former ancestor units. */
    public List<Contact> formerNodes() {
        return former == null ? List.of() : former.nodes();
    }

    @Override
    public <T> T intern(T value) {
        return interner.intern(value);
    }

    /** Sets whether the agent must hear of the swarm's leader before it takes its group for the whole tree. */
    public void markUnconfirmed(boolean value) {
        unconfirmed = value;
    }

    /** Returns the highest term of the swarm's leader that this agent has known; see {@link KnownTerm}. */
    public SwarmTerm swarmTerm() {
        return swarmTerm;
    }

    void swarmTerm(SwarmTerm term) {
        if (!term.equals(swarmTerm)) {
            swarmTerm = interner.intern(term);
            store.swarmTerm(term);
        }
    }

    void confirmSwarmTerm(SwarmTerm term) {
        swarmTerm(term);
        unconfirmed = false;
    }

    /** Returns whether there may be units above the agent's group that it has yet to learn of. */
    public boolean mayBeDetached() {
        return unconfirmed && tree.top() == 0 && swarmTerm.group() != local.group();
    }

    /** Returns whether the agent knows that its group is the only one, and always was. */
    public boolean isOnlyGroup() {
        return !hadOtherGroups && tree.top() == 0 && !mayBeDetached();
    }

    /** Must be called before the agent leaves its group. */
    void onLeavingGroup() {
        hadOtherGroups = !isOnlyGroup();
    }

    /** Records that this agent reaches the top's leader. */
    public void markReached() {
        reachedNanos = local.nowNanos();
    }

    /** Returns whether this agent last reached the top's leader more than {@code nanos} ago. */
    public boolean isCutOffFor(long nanos) {
        return reachedNanos < local.nowNanos() - nanos;
    }

    /** Returns the receiver of this agent's latest report, or 0. */
    public long reportedTo() {
        return reportedTo;
    }

    public void reportedTo(long agent) {
        reportedTo = agent;
    }

    FormerGroups former() {
        if (former == null) {
            former = new FormerGroups();
        }
        return former;
    }

    @Nullable
    HardState remembered(long group) {
        return former == null ? null : former.hardState(group);
    }

    Map<Long, HardState> formerHardStates() {
        return former == null ? new LinkedHashMap<>() : former.hardState();
    }

    /** Returns whether an agent was the leader or a voter of one of this agent's former groups. */
    public boolean wasVoterOrLeader(long group, long agent) {
        return former != null && former.wasVoterOrLeader(group, agent);
    }

    /** Returns whether an agent was a node of one of this agent's former units. */
    public boolean wasNode(long unit, long agent) {
        return former != null && former.wasNode(unit, agent);
    }

    public ElectionStore store() {
        return store;
    }
}
