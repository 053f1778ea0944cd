/** Commands for events and queries. */
@NullMarked
package io.murmur.sidecar.cli.event;

import org.jspecify.annotations.NullMarked;
