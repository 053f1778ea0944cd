@NullMarked
package io.murmur.sidecar.feature.team;

import org.jspecify.annotations.NullMarked;
