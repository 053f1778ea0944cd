/** Tests of expiring keys. */
@NullMarked
package io.murmur.protocol.expiry;

import org.jspecify.annotations.NullMarked;
