/** Questions that the voters decide by Byzantine fault-tolerant voting. */
@NullMarked
package io.murmur.client.vote;

import org.jspecify.annotations.NullMarked;
