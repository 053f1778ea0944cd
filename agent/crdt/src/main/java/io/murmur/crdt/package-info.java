/** Values that merge (CRDTs): the entry point for both hosts. */
@NullMarked
package io.murmur.crdt;

import org.jspecify.annotations.NullMarked;
