/** Test fixtures that start agents and programs, and wait for them. */
@NullMarked
package io.murmur.sidecar.testing;

import org.jspecify.annotations.NullMarked;
