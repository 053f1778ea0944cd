package io.murmur.protocol.call;

import io.murmur.protocol.host.Event;
import io.murmur.protocol.roster.Address;
import io.murmur.protocol.wire.Bytes;
import java.util.List;

/** What {@link Calls} reports to the host. */
public sealed interface CallEvent extends Event.Extended {
    /**
     * A call arrived. The host must {@linkplain Calls#respond respond}, if only to refuse it.
     *
     * @param callerName from the roster if the caller is in it, otherwise the caller's own word
     * @param proven whether a pair key proves the caller's id
     * @param timeoutNanos the time until it is cancelled
     */
    record Received(
            long id,
            long caller,
            Address address,
            String callerName,
            boolean proven,
            String service,
            String selector,
            String traceparent,
            CallMetadata metadata,
            long timeoutNanos,
            Bytes body)
            implements CallEvent {
        public Received with(String context, long leftNanos) {
            return new Received(
                    id, caller, address, callerName, proven, service, selector, context, metadata, leftNanos, body);
        }
    }

    /** Nobody waits for a received call any more: it was cancelled, its deadline passed, or its caller is gone. */
    record Cancelled(long id) implements CallEvent {}

    /**
     * A call of this agent ended. This happens once for each call, and by its deadline.
     *
     * @param callee the one that the outcome is about
     * @param runs how many callees may have run it
     */
    record Completed(long number, CallOutcome outcome, Callee callee, Bytes body, int runs) implements CallEvent {}

    /** The next parts of a streamed response arrived. More come as the host {@linkplain Calls#consume consumes} them. */
    record Parts(long number, List<StreamPart> parts) implements CallEvent {}

    /** An open call has dropped its request, and goes to no other callee. The host should drop its copy too. */
    record Pinned(long number) implements CallEvent {}

    /** Parts of this {@linkplain StreamPart#cost cost} have left the window of a received call. */
    record Credit(long id, int cost) implements CallEvent {}

    /** A message of {@link Calls#send} arrived. */
    record Message(long from, Address address, Bytes body) implements CallEvent {}
}
