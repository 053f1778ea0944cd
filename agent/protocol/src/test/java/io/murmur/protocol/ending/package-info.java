/** Tests of expiring keys. */
@NullMarked
package io.murmur.protocol.ending;

import org.jspecify.annotations.NullMarked;
