/** Watches, which stream changes to entries and members. */
@NullMarked
package io.murmur.sidecar.feature.watch;

import org.jspecify.annotations.NullMarked;
