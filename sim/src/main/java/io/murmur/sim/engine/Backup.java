package io.murmur.sim.engine;

import java.util.HashMap;
import java.util.Map;

/** A copy of the disks of all agents that had started at some time. */
public final class Backup {
    final Map<Integer, Disks.Saved> disks = new HashMap<>();

    Backup() {}

    /** Drops the copy of one agent's disk. */
    public void discard(int index) {
        disks.remove(index);
    }
}
