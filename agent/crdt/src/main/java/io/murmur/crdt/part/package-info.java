/** The parts of values that merge: their keys, and an index of them. Each part is an ordinary entry, and readers merge. */
@NullMarked
package io.murmur.crdt.part;

import org.jspecify.annotations.NullMarked;
