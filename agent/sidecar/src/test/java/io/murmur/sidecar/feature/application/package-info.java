@NullMarked
package io.murmur.sidecar.feature.application;

import org.jspecify.annotations.NullMarked;
