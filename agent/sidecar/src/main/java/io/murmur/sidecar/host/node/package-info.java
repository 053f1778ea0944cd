/**
 * One agent on one event loop. {@link io.murmur.sidecar.host.node.NettyHost} runs the kernel on the loop's thread. Other
 * threads call {@link io.murmur.sidecar.host.node.Node} and read its {@link io.murmur.sidecar.host.node.View}. An
 * {@link io.murmur.sidecar.host.node.Observer} receives every event. Read them in that order.
 */
@NullMarked
package io.murmur.sidecar.host.node;

import org.jspecify.annotations.NullMarked;
