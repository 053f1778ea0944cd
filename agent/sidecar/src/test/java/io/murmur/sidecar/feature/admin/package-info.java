@NullMarked
package io.murmur.sidecar.feature.admin;

import org.jspecify.annotations.NullMarked;
