package io.murmur.sim.engine;

import io.murmur.sim.interning.SharedTools;

/** What all shards of a swarm share. */
final class Environment {
    final Plan plan;
    final Population population;
    final Timing timing;
    final IdealSigner seals;
    final Disks disks = new Disks();
    final SharedTools tools;

    // A checkpoint replaces these, so no shard may keep a reference to one.
    Clocks clocks = new Clocks();
    KeyRings rings = new KeyRings();

    Environment(Plan plan, Population population, Timing timing, IdealSigner seals) {
        this.plan = plan;
        this.population = population;
        this.timing = timing;
        this.seals = seals;
        this.tools = new SharedTools(plan.capacity(), plan.settings().limits());
    }
}
