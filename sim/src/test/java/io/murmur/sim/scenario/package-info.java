/** Tests that run scenarios, and tests of the scenario format. */
@NullMarked
package io.murmur.sim.scenario;

import org.jspecify.annotations.NullMarked;
