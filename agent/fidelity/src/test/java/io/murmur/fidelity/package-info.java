/** Tests that compare real agents with the simulator's predictions. */
@NullMarked
package io.murmur.fidelity;

import org.jspecify.annotations.NullMarked;
