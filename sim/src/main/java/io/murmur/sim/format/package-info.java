/**
 * The annotations that declare the format of scenario files on the records that hold their values.
 *
 * <p>Start with {@link io.murmur.sim.format.Key}. Reading, writing, {@code --print-scenario} and the manual all follow
 * from them.
 */
@NullMarked
package io.murmur.sim.format;

import org.jspecify.annotations.NullMarked;
