/** Tests of flow control. */
@NullMarked
package io.murmur.protocol.flow;

import org.jspecify.annotations.NullMarked;
