@NullMarked
package io.murmur.crdt.part;

import org.jspecify.annotations.NullMarked;
