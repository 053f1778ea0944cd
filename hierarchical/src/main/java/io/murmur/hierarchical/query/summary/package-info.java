/**
 * Mergeable summaries of the numbers that agents report. Merging is associative and commutative, so the shape of the
 * tree never changes a result, and every summary fits into a datagram.
 */
@NullMarked
package io.murmur.hierarchical.query.summary;

import org.jspecify.annotations.NullMarked;
