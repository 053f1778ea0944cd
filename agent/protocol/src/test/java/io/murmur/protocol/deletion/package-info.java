@NullMarked
package io.murmur.protocol.deletion;

import org.jspecify.annotations.NullMarked;
