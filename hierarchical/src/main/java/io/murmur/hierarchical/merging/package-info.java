/** Values that merge (CRDTs): the entry point for both hosts. */
@NullMarked
package io.murmur.hierarchical.merging;

import org.jspecify.annotations.NullMarked;
