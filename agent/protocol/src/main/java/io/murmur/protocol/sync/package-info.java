/** Decides whether an agent has its peers' entries, and up to when. Start with {@link SyncState}. */
@NullMarked
package io.murmur.protocol.sync;

import org.jspecify.annotations.NullMarked;
