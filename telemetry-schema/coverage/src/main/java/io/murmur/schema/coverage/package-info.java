/** Verifies that the tests of a build together exercise the entire registry. */
@NullMarked
package io.murmur.schema.coverage;

import org.jspecify.annotations.NullMarked;
