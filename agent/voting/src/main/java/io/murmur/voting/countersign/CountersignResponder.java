package io.murmur.voting.countersign;

import io.murmur.protocol.host.AgentContext;
import io.murmur.protocol.host.Reply;
import io.murmur.protocol.wire.Bytes;
import io.murmur.protocol.wire.RecordWriter;
import io.murmur.voting.chain.DecisionEvent;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/**
 * Countersigns decided blocks for other agents. It keeps no signature, and limits its rate: a response costs about half
 * a millisecond and eight datagrams.
 */
final class CountersignResponder {

    /** The most responses in a second. */
    static final int RATE = 50;

    /** The most of them for one agent, so that it cannot starve the others. */
    static final int RATE_OF_ONE = RATE / 2;

    private static final long SECOND_NANOS = 1_000_000_000L;

    private final AgentContext local;
    private final Countersigner own;

    /** The agent behind each response of the current second. */
    private final List<Long> served = new ArrayList<>();

    private long secondEndNanos = Long.MIN_VALUE;

    CountersignResponder(AgentContext local, Countersigner own) {
        this.local = local;
        this.own = own;
    }

    /** Sends the requested parts, unless a limit is reached. The requester retries. */
    void respond(CountersignMessage.Request request, EpochBlock decided, long sender, Reply reply) {
        if (!admit(sender)) {
            return;
        }
        Bytes signature = own.sign(decided.subject(local.tools().hasher()));
        Bytes whole = new RecordWriter().bytes(own.publicKey()).bytes(signature).toBytes();
        for (int part = 0; part < CountersignMessage.PARTS; part++) {
            if ((request.parts() & (1 << part)) != 0) {
                Bytes bytes = whole.part(part * CountersignMessage.PART_BYTES, CountersignMessage.length(part));
                reply.add(new CountersignMessage.Part(request.nonce(), part, bytes).encode());
            }
        }
        local.observe(new DecisionEvent.Countersigned(DecisionEvent.Countersigned.Step.SIGNED));
    }

    private boolean admit(long sender) {
        if (local.nowNanos() >= secondEndNanos) {
            secondEndNanos = local.nowNanos() + SECOND_NANOS;
            served.clear();
        }
        return served.size() < RATE && Collections.frequency(served, sender) < RATE_OF_ONE && served.add(sender);
    }
}
