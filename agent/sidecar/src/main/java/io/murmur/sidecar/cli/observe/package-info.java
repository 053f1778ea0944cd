/** The programs that {@code murmur dev --observe} runs beside its swarm, and the viewer of the dashboards. */
@NullMarked
package io.murmur.sidecar.cli.observe;

import org.jspecify.annotations.NullMarked;
