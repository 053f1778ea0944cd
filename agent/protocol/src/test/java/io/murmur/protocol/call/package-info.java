/** Tests of calls. */
@NullMarked
package io.murmur.protocol.call;

import org.jspecify.annotations.NullMarked;
