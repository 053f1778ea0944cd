/**
 * Transfers of large values and of the bodies of calls. The receiver requests every part, so the sender needs no timer,
 * and the receiver alone decides how much is in flight. Start with {@link Transfer}. {@code TransferTest} states the
 * guarantees.
 */
@NullMarked
package io.murmur.protocol.transfer;

import org.jspecify.annotations.NullMarked;
