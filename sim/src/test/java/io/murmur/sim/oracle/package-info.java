/** Tests of the abstract model against theory and reference results. */
@NullMarked
package io.murmur.sim.oracle;

import org.jspecify.annotations.NullMarked;
