package io.murmur.sim.check;

import io.murmur.protocol.gossip.GossipSettings;
import io.murmur.protocol.roster.Member;
import io.murmur.protocol.roster.Roster;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.Scope;
import io.murmur.protocol.state.State;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Invariant 9: an agent that turns ready has every key that all its ready peers had when it started, and still have.
 *
 * <p>An unready agent is asked too. Unless its disk is from a run in which it was synchronised, it must not answer
 * without those keys.
 *
 * <p>Of ready agents, exempt are one that is alone, one that may have matched another starting agent, and one that stopped waiting
 * because a fault kept it from its peers. So is an entry whose version is too far ahead to be accepted.
 */
public final class ReadinessChecker extends Checker {
    /** Less than an agent waits for entries that do not arrive. */
    private static final long WAIT_NANOS = 25_000_000_000L;

    private final GossipSettings settings;
    private final long waitRounds;
    private final List<Starting> starting = new ArrayList<>();

    /** The starting agents that a fault has kept from a peer. */
    private final BitSet hindered = new BitSet();

    /** For each agent, how many disks it had lost when it was last seen synchronised; -1 if it never was. */
    private int[] synchronisedDisks = new int[0];

    private @Nullable Object[] processes = new Object[0];
    private @Nullable State[] readyStates = new State[0];

    /** @param before the state of each agent that was ready at the last check before this one started */
    private record Starting(int agent, Object process, long round, List<@Nullable State> before) {}

    public ReadinessChecker(GossipSettings settings) {
        super("ready means synchronised");
        this.settings = settings;
        waitRounds = WAIT_NANOS / settings.intervalNanos();
    }

    @Override
    @SuppressWarnings("ReferenceEquality") // a restart creates a new process
    public void check(ObservedSwarm view) {
        boolean isFirst = processes.length != view.capacity();
        if (isFirst) {
            processes = new Object[view.capacity()];
            synchronisedDisks = new int[view.capacity()];
            Arrays.setAll(synchronisedDisks, agent -> view.process(agent) == null ? -1 : view.diskErasures(agent));
        }
        List<@Nullable State> before = Arrays.asList(readyStates);
        readyStates = new State[processes.length];
        // any agent may become the peer of one that is checked
        view.inspect(agent -> {
            readyStates[agent] = view.isReady(agent) ? view.state(agent) : null;
            if (view.running(agent) && view.isSynchronised(agent)) {
                synchronisedDisks[agent] = view.diskErasures(agent);
            }
        });
        for (int agent = 0; agent < processes.length; agent++) {
            Object process = view.process(agent);
            if (process != processes[agent]) {
                processes[agent] = process;
                if (process != null && !isFirst && view.isChecked(agent) && !view.isReady(agent)) {
                    hindered.clear(agent);
                    starting.add(new Starting(agent, process, view.round(), before));
                }
            }
        }
        starting.removeIf(each -> isOver(view, each));
    }

    private boolean isOver(ObservedSwarm view, Starting each) {
        if (!Objects.equals(view.process(each.agent), each.process)
                || (hindered.get(each.agent) && view.round() - each.round > waitRounds)) {
            return true;
        }
        State state = view.state(each.agent);
        Roster roster = view.roster(each.agent);
        if (state == null || roster == null) {
            return false;
        }
        if (!view.isReady(each.agent)) {
            if (view.answers(each.agent)
                    && !view.isSynchronised(each.agent)
                    && synchronisedDisks[each.agent] != view.diskErasures(each.agent)) {
                List<State> ready =
                        each.before.stream().filter(Objects::nonNull).toList();
                requireKeys(view, each, state, ready, " is new, and answers without ");
                return true;
            }
            if (!view.isUnhindered(each.agent)
                    || roster.any(member -> member.status().live() && !view.isUnhindered(view.indexOf(member)))) {
                hindered.set(each.agent);
            }
            // it may turn ready in one group, and leave that in the same round
            return view.isSynchronised(each.agent) || roster.any(member -> isStarting(view, each, member));
        }
        requireKeys(view, each, state, statesOfPeers(view, each, roster), " is ready without ");
        return true;
    }

    private void requireKeys(ObservedSwarm view, Starting each, State state, List<State> peers, String finding) {
        if (!peers.isEmpty() && view.allHonest()) {
            state.trie().forEachMissing(peers.getFirst().trie(), entry -> {
                if (state.get(entry.key()) == null
                        && isHeldByAll(entry, peers)
                        && !view.isAhead(each.agent, entry, settings)) {
                    report(view, "agent " + each.agent + finding + entry);
                }
            });
        }
    }

    private static boolean isStarting(ObservedSwarm view, Starting each, Member member) {
        int peer = view.indexOf(member);
        return member.status().live() && peer != each.agent && view.running(peer) && each.before.get(peer) == null;
    }

    /** Returns the earlier and present states of the running peers, or none if one of them was not ready then. */
    private static List<State> statesOfPeers(ObservedSwarm view, Starting each, Roster roster) {
        List<State> states = new ArrayList<>();
        for (Member member : roster.select(listed -> listed.status().live())) {
            int peer = view.indexOf(member);
            if (peer != each.agent && view.running(peer)) {
                State before = each.before.get(peer);
                State now = view.state(peer);
                if (before == null || now == null) {
                    return List.of();
                }
                states.add(before);
                states.add(now);
            }
        }
        return states;
    }

    private static boolean isHeldByAll(Entry entry, List<State> states) {
        return !entry.isTombstone()
                && entry.scope() == Scope.SWARM
                && states.stream().allMatch(state -> entry.equals(state.get(entry.key())));
    }
}
