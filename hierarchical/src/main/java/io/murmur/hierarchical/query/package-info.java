/** Answers questions about the whole swarm by way of the tree. */
@NullMarked
package io.murmur.hierarchical.query;

import org.jspecify.annotations.NullMarked;
