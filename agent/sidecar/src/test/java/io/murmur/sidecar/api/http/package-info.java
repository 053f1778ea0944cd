@NullMarked
package io.murmur.sidecar.api.http;

import org.jspecify.annotations.NullMarked;
