@NullMarked
package io.murmur.crdt;

import org.jspecify.annotations.NullMarked;
