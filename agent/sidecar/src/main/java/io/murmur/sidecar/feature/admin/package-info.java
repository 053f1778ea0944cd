/** Administration of a running agent: health, version, configuration reload and key rotation. */
@NullMarked
package io.murmur.sidecar.feature.admin;

import org.jspecify.annotations.NullMarked;
