package io.murmur.sim.sweep;

import java.util.Map;

/**
 * The figures of one run, by name.
 *
 * @param subject identifies its experiment
 */
record FinishedRun(String subject, long seed, Map<String, Double> figures) {}
