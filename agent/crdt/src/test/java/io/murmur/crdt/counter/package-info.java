@NullMarked
package io.murmur.crdt.counter;

import org.jspecify.annotations.NullMarked;
