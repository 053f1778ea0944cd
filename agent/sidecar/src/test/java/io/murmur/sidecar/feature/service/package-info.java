@NullMarked
package io.murmur.sidecar.feature.service;

import org.jspecify.annotations.NullMarked;
