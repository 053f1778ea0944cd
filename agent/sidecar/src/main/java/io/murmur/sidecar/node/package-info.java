/**
 * One agent on one event loop. {@link io.murmur.sidecar.node.NettyHost} runs the kernel on the loop's thread. Other
 * threads call {@link io.murmur.sidecar.node.Node} and read its {@link io.murmur.sidecar.node.View}. An
 * {@link io.murmur.sidecar.node.Observer} receives every event. Read them in that order.
 */
@NullMarked
package io.murmur.sidecar.node;

import org.jspecify.annotations.NullMarked;
