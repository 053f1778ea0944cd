/** The interface through which a feature plugs into the sidecar. */
@NullMarked
package io.murmur.sidecar.feature;

import org.jspecify.annotations.NullMarked;
