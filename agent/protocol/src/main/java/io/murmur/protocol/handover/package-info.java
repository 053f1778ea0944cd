/**
 * Makes sure that entries are saved: before a write is acknowledged, and before an agent leaves. Start with
 * {@link Confirmations}. {@link HandoverResponder} is the peer's side.
 *
 * <p><b>Invariant.</b> A write that is reported as confirmed is on the disk of a lasting agent, or in the memory of one
 * that has no disk ({@code ConfirmationsTest}).
 *
 * <p><b>Invariant.</b> Whatever a leaving agent does not report as at risk is at an agent that was not leaving when it
 * confirmed that. If that one leaves later, it hands over in turn. So agents that leave together never rely on each
 * other ({@code HandoverTest}).
 *
 * <p><b>Assumption.</b> The confirming peer is honest.
 */
@NullMarked
package io.murmur.protocol.handover;

import org.jspecify.annotations.NullMarked;
