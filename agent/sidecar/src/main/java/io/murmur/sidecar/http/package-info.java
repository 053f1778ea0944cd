/** The HTTP server: connections, authentication, routing, JSON and problem responses. It knows no feature. */
@NullMarked
package io.murmur.sidecar.http;

import org.jspecify.annotations.NullMarked;
