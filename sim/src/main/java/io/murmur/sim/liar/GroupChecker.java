package io.murmur.sim.liar;

import io.murmur.hierarchical.agent.Hierarchy;
import io.murmur.hierarchical.tree.model.Descriptor;
import io.murmur.sim.check.Expectation;
import io.murmur.sim.check.Violation;
import io.murmur.sim.engine.Swarm;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.ObjIntConsumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Checks that honestly led groups and units keep their members and their leadership. A group counts as honestly led
 * until a liar acts as the leader of it or of a unit above it.
 */
public final class GroupChecker implements Expectation {
    private final Swarm swarm;
    private final boolean undivided;
    private final int leaderlessRoundsMax;
    /** Each agent's group and ancestor units when it first had any. */
    private final Map<Integer, List<Long>> chains = new TreeMap<>();

    private final Set<Long> ledByLiars = new HashSet<>();
    /** The rounds without an acting leader, for each group or unit that has had one. */
    private final Map<Long, Integer> leaderless = new TreeMap<>();

    private @Nullable Violation divided;
    private @Nullable Violation unled;

    /** Takes a {@code leaderlessRoundsMax} of 0 for no limit. */
    public GroupChecker(Swarm swarm, boolean undivided, int leaderlessRoundsMax) {
        this.swarm = swarm;
        this.undivided = undivided;
        this.leaderlessRoundsMax = leaderlessRoundsMax;
        check();
    }

    @Override
    public void check() {
        if (!undivided && leaderlessRoundsMax == 0) {
            return;
        }
        Set<Long> led = new HashSet<>();
        forEachAgent((hierarchy, index) -> {
            List<Long> groups = hierarchy.led(swarm.nowNanos());
            led.addAll(groups);
            if (!swarm.honest(index)) {
                ledByLiars.addAll(groups);
            }
        });
        Set<Long> inhabited = new TreeSet<>();
        forEachAgent((hierarchy, index) -> checkAgent(hierarchy, index, inhabited));
        for (long group : inhabited) {
            if (led.contains(group)) {
                leaderless.putIfAbsent(group, 0);
            } else if (leaderless.containsKey(group)) {
                countLeaderless(group);
            }
        }
    }

    private void forEachAgent(ObjIntConsumer<Hierarchy> action) {
        for (int index = 0; index < swarm.capacity(); index++) {
            Hierarchy hierarchy = swarm.running(index) ? swarm.hierarchy(index) : null;
            if (hierarchy != null) {
                action.accept(hierarchy, index);
            }
        }
    }

    private void checkAgent(Hierarchy hierarchy, int index, Set<Long> inhabited) {
        List<Long> now =
                hierarchy.tree().chain().stream().map(Descriptor::group).toList();
        List<Long> before = now.isEmpty() ? chains.get(index) : chains.computeIfAbsent(index, _ -> now);
        if (before == null || !swarm.honest(index) || before.stream().anyMatch(ledByLiars::contains)) {
            return;
        }
        inhabited.addAll(now);
        if (undivided && divided == null && !now.equals(before)) {
            String what = "agent " + index + " moves from the groups " + names(before) + " to " + names(now);
            divided = new Violation("noGroupDivided", swarm.rounds(), what);
        }
    }

    private void countLeaderless(long group) {
        if (leaderless.merge(group, 1, Integer::sum) > leaderlessRoundsMax
                && leaderlessRoundsMax > 0
                && unled == null) {
            String what = "group " + Long.toHexString(group) + " has had no acting leader for more than "
                    + leaderlessRoundsMax + " rounds";
            unled = new Violation("leaderlessRoundsMax", swarm.rounds(), what);
        }
    }

    private static List<String> names(List<Long> groups) {
        return groups.stream().map(Long::toHexString).toList();
    }

    @Override
    public List<Violation> violations() {
        return Stream.concat(Stream.ofNullable(divided), Stream.ofNullable(unled))
                .toList();
    }
}
