/** Watches that stream changes of entries and members. */
@NullMarked
package io.murmur.sidecar.watch;

import org.jspecify.annotations.NullMarked;
