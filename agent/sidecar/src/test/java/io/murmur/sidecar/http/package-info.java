@NullMarked
package io.murmur.sidecar.http;

import org.jspecify.annotations.NullMarked;
