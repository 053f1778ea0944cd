package io.murmur.protocol.sync;

import static io.murmur.protocol.sync.Evidence.NEVER;

import io.murmur.protocol.host.AgentContext;
import io.murmur.protocol.roster.Member;
import io.murmur.protocol.wire.Message;

/** Paces the requests for peers' histories, and remembers whose response would follow a match. */
final class HistoryRequest {
    /** The peer that was asked last, if the agent had matched it and still awaits its history. Otherwise 0. */
    private long matchedPeer;

    /** When the last request was sent. */
    private long sentNanos = NEVER;

    void sendIfDue(AgentContext local, Member peer, boolean matched, long intervalNanos) {
        // The peer that matches first in every round may never have a history, so a retry skips some.
        if (local.nowNanos() - sentNanos >= local.memberTimeoutNanos(intervalNanos)
                && (matchedPeer == 0 || local.random().nextInt(2) == 0)) {
            matchedPeer = matched ? peer.id() : 0;
            sentNanos = local.nowNanos();
            local.send(peer.address(), new Message.Fetch(History.CONTENT, 0));
        }
    }

    boolean awaits(long peer) {
        return matchedPeer == peer;
    }

    void close() {
        matchedPeer = 0;
    }
}
