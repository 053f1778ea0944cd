/** Aggregates of the values that agents report. */
@NullMarked
package io.murmur.client.aggregate;

import org.jspecify.annotations.NullMarked;
