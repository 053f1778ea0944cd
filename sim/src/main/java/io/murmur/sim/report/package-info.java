/** The simulator's output: progress bar, tables, JSON and the HTML report. */
@NullMarked
package io.murmur.sim.report;

import org.jspecify.annotations.NullMarked;
