package io.murmur.sim.sweep;

import java.util.Map;

/** A simulation with one combination of values. {@link #run} may be called concurrently. */
public interface Experiment {
    /** Returns a rough upper bound on the memory of one run. */
    long bytes();

    /** Describes everything that determines the outcome, except the seed. Equal descriptions imply equal runs. */
    String subject();

    /** Runs once and returns the figures by name. Figures that the run did not produce are absent. */
    Map<String, Double> run(long seed, int threads);
}
