/** Watches, which stream changes to entries and members. */
@NullMarked
package io.murmur.sidecar.watch;

import org.jspecify.annotations.NullMarked;
