@NullMarked
package io.murmur.protocol.sync;

import org.jspecify.annotations.NullMarked;
