package io.murmur.sim.engine;

import io.murmur.hierarchical.agent.Hierarchy;
import io.murmur.hierarchical.agent.TreeView;
import io.murmur.protocol.agent.Agent;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Records exactly when a shard's agents could act as leaders. It reads their leases before and after each input,
 * because a late leader reports the end of its lease late.
 */
final class TenureLog {
    private final Map<Integer, List<Tenure>> open = new TreeMap<>();
    private final List<Tenure> ended = new ArrayList<>();

    void update(Shard shard, int local, long nowNanos) {
        Agent agent = shard.agent(local);
        if (agent == null || !(agent.extension() instanceof Hierarchy tree)) {
            return;
        }
        if (tree.led(nowNanos).isEmpty() && !open.containsKey(local)) {
            return;
        }
        List<Long> led = new ArrayList<>(shard.running(local) ? tree.led(nowNanos) : List.of());
        List<Tenure> current = new ArrayList<>();
        for (Tenure tenure : open.getOrDefault(local, List.of())) {
            if (led.remove(Long.valueOf(tenure.group()))) {
                current.add(tenure.until(nowNanos));
            } else {
                ended.add(shard.running(local) ? untilExpiry(tenure, tree, nowNanos) : tenure);
            }
        }
        led.forEach(group -> current.add(new Tenure(shard.first() + local, group, nowNanos, nowNanos)));
        open.compute(local, (_, _) -> current.isEmpty() ? null : current);
    }

    /** Only a lease ends between two inputs. */
    private static Tenure untilExpiry(Tenure tenure, Hierarchy tree, long nowNanos) {
        for (TreeView.GroupView group : tree.view().memberships()) {
            if (group.group() == tenure.group() && !group.holdsLease(nowNanos)) {
                return tenure.until(group.actsUntilNanos());
            }
        }
        return tenure;
    }

    /** Returns the tenures that have ended since the previous call, and the others so far. */
    List<Tenure> take(Shard shard, long nowNanos) {
        List.copyOf(open.keySet()).forEach(local -> update(shard, local, nowNanos));
        List<Tenure> all = new ArrayList<>(ended);
        ended.clear();
        open.values().forEach(all::addAll);
        return all;
    }
}
