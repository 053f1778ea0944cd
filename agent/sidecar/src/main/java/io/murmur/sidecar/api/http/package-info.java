/**
 * The HTTP server: connections, authentication, routing, JSON and problem responses. It depends on no feature.
 *
 * <p>A request passes through {@code Listener}, {@code RequestAssembler}, {@code HttpConnection}, {@code RequestGuard}
 * and {@code RouteTable}, in that order. Features declare each operation as a {@code Route}.
 */
@NullMarked
package io.murmur.sidecar.api.http;

import org.jspecify.annotations.NullMarked;
