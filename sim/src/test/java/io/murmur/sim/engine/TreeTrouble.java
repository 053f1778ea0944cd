package io.murmur.sim.engine;

import io.murmur.sim.network.Cut;
import io.murmur.sim.network.ZoneRange;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;

/** The faults from which a tree must recover by itself. Each has ended when {@link #apply} returns. */
enum TreeTrouble {
    LOSS,
    A_THIRD_CRASHES,
    HALF_PAUSED,
    PARTITION,
    PARTITION_OF_GROUPS,
    RESTART_WITH_DISKS,
    RESTART_WITHOUT_DISKS,
    GROUPS_RESTART_WITH_DISKS,
    GROUPS_RESTART_WITHOUT_DISKS,
    POWER_CUT;

    void apply(SmallTree tree, long seed) {
        List<Integer> all = tree.running();
        List<Integer> shuffled = new ArrayList<>(all);
        Collections.shuffle(shuffled, new Random(seed));
        List<Integer> third = shuffled.subList(0, all.size() / 3);
        // groups are contiguous, so this takes whole ones, and cuts through another
        int first = new Random(seed).nextInt(1, all.size() * 2 / 3);
        List<Integer> range = all.subList(first, first + all.size() / 3);
        switch (this) {
            case LOSS -> {
                tree.swarm.conditions(tree.swarm.plan().conditions().withLoss(0.3));
                tree.run(60);
                tree.heal();
            }
            case A_THIRD_CRASHES -> third.forEach(tree.swarm::crash);
            case HALF_PAUSED -> pause(tree, (seed % 2 == 0 ? all : shuffled).subList(0, all.size() / 2));
            case PARTITION -> partition(tree, new Cut.Random(seed, 1 / 3.0, false));
            case PARTITION_OF_GROUPS -> partition(tree, new Cut.Off(new ZoneRange(first, first + range.size())));
            case RESTART_WITH_DISKS -> restart(tree, third, true);
            case RESTART_WITHOUT_DISKS -> restart(tree, third, false);
            case GROUPS_RESTART_WITH_DISKS -> restart(tree, range, true);
            case GROUPS_RESTART_WITHOUT_DISKS -> restart(tree, range, false);
            case POWER_CUT -> restart(tree, all, true);
        }
    }

    private static void pause(SmallTree tree, List<Integer> agents) {
        agents.forEach(index -> tree.swarm.pause(index, true));
        tree.run(20);
        agents.forEach(index -> tree.swarm.resume(index, 0));
    }

    private static void partition(SmallTree tree, Cut cut) {
        tree.cut(cut);
        tree.run(20);
        tree.heal();
    }

    private static void restart(SmallTree tree, List<Integer> agents, boolean withDisks) {
        agents.forEach(tree.swarm::crash);
        tree.run(20);
        agents.forEach(index -> tree.restart(index, withDisks));
    }
}
