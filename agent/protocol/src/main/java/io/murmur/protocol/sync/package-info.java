/**
 * Decides whether an agent has its peers' entries, and up to when. {@link SyncState} has the states.
 *
 * <p><b>Invariant.</b> An agent that has refused an entry is not ready, and vouches for no time after that entry, until
 * a peer has had nothing more to send ({@code SynchronisationTest}).
 */
@NullMarked
package io.murmur.protocol.sync;

import org.jspecify.annotations.NullMarked;
