/** Tests of transfers. */
@NullMarked
package io.murmur.protocol.transfer;

import org.jspecify.annotations.NullMarked;
