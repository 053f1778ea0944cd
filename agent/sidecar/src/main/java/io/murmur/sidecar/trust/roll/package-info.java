/** The roll of a census: its file, and the keys, places and views that an agent holds for it. */
@NullMarked
package io.murmur.sidecar.trust.roll;

import org.jspecify.annotations.NullMarked;
