/**
 * Decides whether an agent has its peers' entries, and up to when. {@link SyncState} has the states.
 *
 * <p><b>Invariant.</b> An agent that has refused an entry is not ready, and does not claim to have every entry up to a
 * later time, until a peer has had nothing more to send ({@code SynchronisationTest}).
 */
@NullMarked
package io.murmur.protocol.sync;

import org.jspecify.annotations.NullMarked;
