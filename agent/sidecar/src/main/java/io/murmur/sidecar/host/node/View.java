package io.murmur.sidecar.host.node;

import io.murmur.crdt.MergingExtension;
import io.murmur.crdt.part.Parts;
import io.murmur.hierarchical.agent.Bridged;
import io.murmur.hierarchical.agent.Hierarchy;
import io.murmur.hierarchical.agent.TreeView;
import io.murmur.hierarchical.tree.bridge.FlatEvidence;
import io.murmur.hierarchical.tree.model.Contact;
import io.murmur.hierarchical.tree.model.SavedTree;
import io.murmur.protocol.agent.Agent;
import io.murmur.protocol.expiry.ExpiryIndex;
import io.murmur.protocol.gossip.MissingValues;
import io.murmur.protocol.host.AwaitedMembers;
import io.murmur.protocol.host.Lifecycle;
import io.murmur.protocol.membership.Departure;
import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.roster.Address;
import io.murmur.protocol.roster.Member;
import io.murmur.protocol.roster.Roster;
import io.murmur.protocol.roster.Status;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.Scope;
import io.murmur.protocol.state.State;
import io.murmur.protocol.sync.History;
import io.murmur.sidecar.host.store.RestoredState;
import io.murmur.sidecar.host.store.SavedState;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * An immutable snapshot of an agent's state, safe to read from any thread.
 *
 * @param state the replicated entries
 * @param home the entries of scope {@code agent}, which are not replicated
 * @param dead the dead members that the agent still waits for
 * @param awaited the members that are missing from the roster since a restart or a move
 * @param savedTree what the agent must remember of its tree
 * @param lastVersion the highest version that it has issued or seen
 * @param ends identifies expired entries, which readers must not see
 * @param tree the agent's view of the group tree, or null in a flat swarm
 * @param flatAgents the evidence that the swarm has both flat agents and a tree, or null
 * @param indexed null if the agent has never had a part of a value that merges
 * @param hasState whether the agent has ever had its peers' state, in this run or in the one that it restored
 * @param synchronised whether the agent has had its peers' state at least once since it started
 * @param complete whether it has its peers' entries now, as far as it can know
 * @param awaitsValues whether it is still fetching the large values of the entries that it synchronised with
 * @param missing the large values that it should store, and lacks
 */
public record View(
        State state,
        State home,
        Roster roster,
        List<Departure> dead,
        List<Member> awaited,
        SavedTree savedTree,
        Lifecycle lifecycle,
        long lastVersion,
        ExpiryIndex ends,
        @Nullable TreeView tree,
        @Nullable FlatEvidence flatAgents,
        @Nullable Parts indexed,
        boolean hasState,
        boolean synchronised,
        boolean complete,
        boolean awaitsValues,
        MissingValues missing,
        History history) {
    private static final int CONTACTS_MAX = 3;

    static View of(Agent agent, @Nullable TreeView tree) {
        return new View(
                agent.state(),
                agent.home(),
                agent.roster(),
                agent.dead(),
                agent.awaited(),
                savedTreeOf(agent),
                agent.lifecycle(),
                agent.lastVersion(),
                agent.expiries(),
                tree,
                flatAgentsOf(agent),
                agent.extension() instanceof MergingExtension merging ? merging.parts() : null,
                agent.sync().hasState(),
                agent.sync().hasSynchronised(),
                agent.sync().hasAllEntries(),
                agent.awaitsValues(),
                agent.missingValues(),
                agent.sync().history());
    }

    /** Returns the parts of the values that merge in {@link #state}. */
    public Parts parts() {
        return indexed == null ? Parts.NONE : indexed;
    }

    private static @Nullable FlatEvidence flatAgentsOf(Agent agent) {
        return agent.extension() instanceof Bridged bridged ? bridged.flatAgents() : null;
    }

    private static SavedTree savedTreeOf(Agent agent) {
        return agent.extension() instanceof Hierarchy tree ? tree.savedTree() : SavedTree.NONE;
    }

    /** Returns the leader of the agent's own group, or null in a flat swarm. */
    public @Nullable Leadership leadership() {
        return tree == null ? null : Leadership.of(tree);
    }

    /** Returns the part that is persisted for the next run. */
    SavedState savedState() {
        // members that leave at the same time may be restarting too, and the seeds may be gone
        boolean keepsPeers = lifecycle.leaving();
        return new SavedState(
                state, home, roster, contacts(), keepsPeers, dead, awaited, savedTree, lastVersion, history);
    }

    /** Returns the lifecycle, except that the agent counts as joining until it has the swarm's entries and values. */
    public Lifecycle stage() {
        return lifecycle == Lifecycle.READY && (!synchronised || awaitsValues) ? Lifecycle.JOINING : lifecycle;
    }

    /** Returns whether the agent knows of another live agent. */
    public boolean hasPeers() {
        return roster.live() > (lifecycle.leaving() ? 0 : 1)
                || (tree != null && tree.tree().top() > 0);
    }

    /** Returns whether most of the roster's lasting members are live. */
    public boolean hasMajority() {
        return roster.dead() == 0 || roster.dead() < roster.live() - roster.ephemeral();
    }

    /** Returns whether the agent has refused a peer's entry, so that any of its entries may be stale or missing. */
    public boolean isIncomplete() {
        return history.refused();
    }

    /** Returns whether the agent has yet to get its first state. An incomplete one is not about to. */
    public boolean awaitsState() {
        return !hasState && !isIncomplete();
    }

    /** Returns whether the agent has found its swarm, which has deferred its join. */
    public boolean isWaiting() {
        return lifecycle == Lifecycle.JOINING && tree != null && tree.waiting();
    }

    /** Returns whether the agent has found no member yet, or one of its previous run is not even listed as dead. */
    public boolean awaitsMembers() {
        return lifecycle == Lifecycle.JOINING || awaited.stream().anyMatch(member -> roster.find(member.id()) == null);
    }

    /** Returns true only if both views have the same {@link #savedState}. Heartbeats alone do not change that. */
    @SuppressWarnings("ReferenceEquality") // equals would hash the states
    boolean savesTheSameAs(View other) {
        return state == other.state
                && home == other.home
                && roster == other.roster
                && lifecycle == other.lifecycle
                && lastVersion == other.lastVersion
                && history.equals(other.history)
                && dead.equals(other.dead)
                && awaited == other.awaited
                && savedTree.equals(other.savedTree)
                && contacts().equals(other.contacts());
    }

    /** Returns the first nodes of the highest units, through which the groups find each other after all restart. */
    private List<Address> contacts() {
        return tree == null
                ? List.of()
                : tree.tree().chain().reversed().stream()
                        .flatMap(unit -> unit.nodes().stream())
                        .filter(node -> {
                            Member peer = roster.find(node.id());
                            return peer == null || peer.status() == Status.LEFT;
                        })
                        .map(Contact::address)
                        .distinct()
                        .limit(CONTACTS_MAX)
                        .toList();
    }

    /** Returns the state from which the agent {@code self} can restart within this process. */
    RestoredState restored(Member self) {
        List<Entry> entries = new ArrayList<>();
        state.trie().forEach(entries::add);
        home.trie().forEach(entries::add);
        Member known = roster.find(self.id());
        long incarnation = (known == null ? self : known).incarnation();
        return new RestoredState(
                incarnation,
                lastVersion,
                state.watermark(),
                List.of(),
                AwaitedMembers.toSave(self.id(), roster, awaited),
                dead,
                entries,
                history);
    }

    /** Returns the state that contains a scope's entries. */
    public State of(Scope scope) {
        return scope == Scope.AGENT ? home : state;
    }

    /** Returns the visible entry with a key hash ({@link Scope#position}), or null if there is none. */
    public @Nullable Entry find(Scope scope, Hash keyHash) {
        Entry entry = of(scope).get(keyHash);
        return entry == null || !isVisible(entry) ? null : entry;
    }

    /** Returns whether readers may see an entry, which must be neither a tombstone nor expired. */
    public boolean isVisible(Entry entry) {
        return !entry.isTombstone() && !ends.isExpired(entry);
    }

    /**
     * Returns whether this snapshot is still current. Compares by identity, because hashing would cost more than a
     * redundant snapshot.
     */
    @SuppressWarnings("ReferenceEquality")
    boolean isCurrent(Agent agent, @Nullable TreeView currentTree) {
        return tree == currentTree
                && state == agent.state()
                && home == agent.home()
                && ends == agent.expiries()
                && roster == agent.roster()
                && awaited == agent.awaited()
                && savedTree.equals(savedTreeOf(agent))
                && lifecycle == agent.lifecycle()
                && synchronised == agent.sync().hasSynchronised()
                && complete == agent.sync().hasAllEntries()
                && awaitsValues == agent.awaitsValues()
                && missing == agent.missingValues()
                && history.heardVersion() == agent.sync().heardVersion()
                && history.refused() == agent.sync().isIncomplete()
                && history.endMillis() == agent.sync().sharedMillis()
                && Objects.equals(flatAgents, flatAgentsOf(agent));
    }
}
