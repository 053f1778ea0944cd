package io.murmur.sim.engine;

import io.murmur.config.Copy;
import io.murmur.hierarchical.agent.Hierarchy;
import io.murmur.hierarchical.tree.election.Configuration;
import io.murmur.hierarchical.tree.election.HardState;
import io.murmur.hierarchical.tree.group.ElectionStore;
import io.murmur.hierarchical.tree.model.Contact;
import io.murmur.hierarchical.tree.model.SavedTree;
import io.murmur.hierarchical.tree.model.SwarmTerm;
import io.murmur.protocol.agent.Agent;
import io.murmur.protocol.host.AwaitedMembers;
import io.murmur.protocol.host.Lifecycle;
import io.murmur.protocol.membership.Departure;
import io.murmur.protocol.roster.Address;
import io.murmur.protocol.roster.Member;
import io.murmur.protocol.state.State;
import io.murmur.protocol.sync.History;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Simulates disks. While its disk is full an agent can save nothing, and a restart restores the state from when the disk
 * filled up. If saves are tracked, a kill also loses the entries since the last one. Only {@link #save} runs during an
 * interval.
 */
final class Disks {
    /** As in the sidecar's store. */
    private static final int PEERS_MAX = 64;

    private static final int CONTACTS_MAX = 3;

    private final Map<Integer, Saved> full = new HashMap<>();
    /** The stale contents of disks that were freed while their agent was stopped. */
    private final Map<Integer, Saved> stale = new HashMap<>();

    /** How often each agent has restarted with less than it had when it stopped. */
    private final Map<Integer, Integer> losses = new HashMap<>();

    /** How often that was with an empty disk. */
    private final Map<Integer, Integer> erasures = new HashMap<>();

    /** Each agent's last save. Empty unless saves are tracked. */
    private @Nullable Entries[] last = new Entries[0];

    /** What an agent saves some time after it has changed. The rest of a disk is saved at once. */
    record Entries(State state, History history, long lastVersion) {}

    /**
     * The contents of a disk.
     *
     * @param elections the election state of each group; empty in a flat swarm
     * @param group the agent's group, or 0
     * @param term the highest term of the swarm's leader that it has known
     */
    record Saved(
            State state,
            History history,
            long incarnation,
            long lastVersion,
            Map<Long, HardState> elections,
            long group,
            SwarmTerm term,
            SavedTree tree,
            List<Member> peers,
            List<Departure> dead) {
        /** Returns what a working disk contains for an agent. */
        static Saved of(Agent agent) {
            Hierarchy hierarchy = agent.extension() instanceof Hierarchy tree ? tree : null;
            return new Saved(
                    agent.state(),
                    agent.sync().history(),
                    Objects.requireNonNull(agent.roster().find(agent.id())).incarnation(),
                    agent.lastVersion(),
                    hierarchy == null ? Map.of() : hierarchy.hardStates(),
                    hierarchy == null ? 0 : hierarchy.persistedGroup(),
                    hierarchy == null
                            ? SwarmTerm.NONE
                            : hierarchy.view().leader().term(),
                    hierarchy == null ? SavedTree.NONE : hierarchy.savedTree(),
                    AwaitedMembers.toSave(agent.id(), agent.roster(), agent.awaited()),
                    agent.dead());
        }

        Saved with(Entries saved) {
            return Copy.of(this)
                    .set(Saved::state, saved.state)
                    .set(Saved::history, saved.history)
                    .set(Saved::lastVersion, saved.lastVersion)
                    .build();
        }

        /** Returns an empty disk, with only what an agent needs to keep its identity. */
        Saved erased(State initial) {
            return new Saved(
                    initial,
                    History.NONE,
                    incarnation,
                    lastVersion,
                    Map.of(),
                    0,
                    SwarmTerm.NONE,
                    SavedTree.NONE,
                    List.of(),
                    List.of());
        }

        /** Returns the addresses that serve as further seeds. */
        List<Address> addresses() {
            List<Address> near =
                    peers.stream().map(Member::address).limit(PEERS_MAX).toList();
            Stream<Address> far = tree.view().chain().reversed().stream()
                    .filter(unit -> unit.level() > 0)
                    .flatMap(unit -> unit.nodes().stream())
                    .map(Contact::address)
                    .filter(address -> !near.contains(address))
                    .distinct()
                    .limit(CONTACTS_MAX);
            return Stream.concat(near.stream(), far).toList();
        }
    }

    /** The checkpointed state: the full disks, the stale ones and the last saves. */
    @SuppressWarnings("ArrayRecordComponent") // only written and read
    record Content(
            Map<Integer, Saved> full,
            Map<Integer, Saved> stale,
            Map<Integer, Integer> losses,
            Map<Integer, Integer> erasures,
            @Nullable Entries[] last) {}

    Content content() {
        return new Content(full, stale, losses, erasures, last);
    }

    void restore(Content content) {
        full.putAll(content.full);
        stale.putAll(content.stale);
        losses.putAll(content.losses);
        erasures.putAll(content.erasures);
        last = content.last;
    }

    void track(int agents) {
        last = Arrays.copyOf(last, agents);
    }

    boolean isTracking() {
        return last.length > 0;
    }

    boolean isFull(int index) {
        return !full.isEmpty() && full.containsKey(index);
    }

    /** Saves an agent's entries, and returns false if its disk is full. */
    boolean save(int index, Agent agent) {
        if (isTracking() && !isFull(index)) {
            last[index] = new Entries(agent.state(), agent.sync().history(), agent.lastVersion());
        }
        return !isFull(index);
    }

    /** Returns the entries of an agent's last save, or null if there was none. */
    @Nullable
    State savedState(int index) {
        Entries saved = isTracking() ? last[index] : null;
        return saved == null ? null : saved.state;
    }

    /** Fills an agent's disk, unless it is already full. */
    void fill(int index, Agent agent) {
        full.putIfAbsent(index, current(index, agent));
    }

    /** Frees a disk. A running agent persists its state immediately; a stopped agent's disk stays stale. */
    void free(int index, boolean running) {
        Saved old = full.remove(index);
        if (old != null && !running) {
            stale.put(index, old);
        }
    }

    /** Replaces the contents of a stopped agent's disk. */
    void restore(int index, Saved copy) {
        stale.put(index, copy);
    }

    /** Returns what a stopped agent finds on its disk when it restarts. */
    Saved saved(int index, Agent stopped) {
        Saved old = full.containsKey(index) ? full.get(index) : stale.remove(index);
        Saved found = old == null ? current(index, stopped) : old;
        if (old != null || !found.state.equals(stopped.state())) {
            losses.merge(index, 1, Integer::sum);
        }
        return found;
    }

    /** Returns what a working disk contains now. An agent that has left has saved everything. */
    private Saved current(int index, Agent agent) {
        Entries saved = isTracking() ? last[index] : null;
        boolean complete = saved == null || agent.lifecycle() == Lifecycle.LEFT || saved.state.equals(agent.state());
        return complete ? Saved.of(agent) : Saved.of(agent).with(Objects.requireNonNull(saved));
    }

    /** Replaces a stopped agent's disk. A full one stays full. */
    void replace(int index, Saved empty) {
        full.replace(index, empty);
        erasures.merge(index, 1, Integer::sum);
        losses.merge(index, 1, Integer::sum);
    }

    int erasures(int index) {
        return erasures.isEmpty() ? 0 : erasures.getOrDefault(index, 0);
    }

    int losses(int index) {
        return losses.isEmpty() ? 0 : losses.getOrDefault(index, 0);
    }

    /** Wraps a store so that writes fail while the disk of the shard's current agent is full. */
    ElectionStore wrap(ElectionStore store, Shard shard) {
        return new ElectionStore() {
            @Override
            public HardState load(long of, Configuration founding) {
                return store.load(of, founding);
            }

            @Override
            public boolean persist(long of, long term, long vote) {
                return writable() && store.persist(of, term, vote);
            }

            @Override
            public boolean persist(long of, Configuration configuration) {
                return writable() && store.persist(of, configuration);
            }

            @Override
            public boolean isFailing() {
                return !writable();
            }

            @Override
            public long group() {
                return store.group();
            }

            @Override
            public void group(long next) {
                if (writable()) {
                    store.group(next);
                }
            }

            @Override
            public SwarmTerm swarmTerm() {
                return store.swarmTerm();
            }

            @Override
            public SavedTree tree() {
                return store.tree();
            }

            private boolean writable() {
                return !isFull(shard.current());
            }
        };
    }
}
