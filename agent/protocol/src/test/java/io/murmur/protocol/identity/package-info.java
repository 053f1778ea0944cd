@NullMarked
package io.murmur.protocol.identity;

import org.jspecify.annotations.NullMarked;
