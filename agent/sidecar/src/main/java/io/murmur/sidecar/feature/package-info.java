/** Layer 5: one package for each feature, with its logic, routes and JSON documents. */
@NullMarked
package io.murmur.sidecar.feature;

import org.jspecify.annotations.NullMarked;
