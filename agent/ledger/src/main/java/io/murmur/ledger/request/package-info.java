/** The side of the agent that is asked: it finds leaders, repeats requests until their deadline, and joins shards. */
@NullMarked
package io.murmur.ledger.request;

import org.jspecify.annotations.NullMarked;
