package io.murmur.sim.scenario;

import io.murmur.sim.engine.TimingKind;
import io.murmur.sim.program.ProgramPlan;
import java.util.List;

/** A mutable copy of a {@link Scenario}, for changing some of its components. */
final class ScenarioBuilder {
    private final Scenario base;

    int agents;
    int places;
    Bootstrap bootstrap;
    Topology topology;
    int fanout;
    TimingKind timing;
    long seed;
    int roundsMax;
    Tuning tuning;
    Network network;
    Workload workload;
    List<Fault> faults;
    ProgramPlan program;

    ScenarioBuilder(Scenario base) {
        this.base = base;
        agents = base.agents();
        places = base.places();
        bootstrap = base.bootstrap();
        topology = base.topology();
        fanout = base.fanout();
        timing = base.timing();
        seed = base.seed();
        roundsMax = base.roundsMax();
        tuning = base.tuning();
        network = base.network();
        workload = base.workload();
        faults = base.faults();
        program = base.program();
    }

    Scenario build() {
        return new Scenario(
                base.name(),
                agents,
                places,
                bootstrap,
                topology,
                fanout,
                timing,
                seed,
                roundsMax,
                tuning,
                network,
                workload,
                faults,
                base.expectations(),
                base.summary(),
                base.facts(),
                base.operations(),
                program,
                base.machines(),
                base.jobs(),
                base.flood());
    }
}
