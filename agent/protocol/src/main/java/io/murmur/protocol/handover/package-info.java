/**
 * A leaving agent makes sure that a peer has its entries and large values. Start with {@link Handover}.
 * {@link HandoverResponder} is the peer's side, and has no state.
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
