/** Reference results for runs: gossip theory and an abstract epidemic model. */
@NullMarked
package io.murmur.sim.oracle;

import org.jspecify.annotations.NullMarked;
