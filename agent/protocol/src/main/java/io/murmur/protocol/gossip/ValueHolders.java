package io.murmur.protocol.gossip;

import io.murmur.protocol.host.AgentContext;
import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.roster.Member;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.Scope;
import io.murmur.protocol.wire.Message;
import java.util.LinkedHashMap;
import java.util.SequencedMap;

/** Asks peers whether they store a large value, by requesting its last byte. A relay does not serve that. */
final class ValueHolders {
    /** The maximum number of questions that are remembered. The least recently used is evicted. */
    private static final int QUESTIONS_MAX = 1_024;
    /** A question is repeated after this time, because a datagram may be lost and a peer may evict the value. */
    private static final long REPEAT_NANOS = 500_000_000;

    private final SequencedMap<Question, Peer> questions = new LinkedHashMap<>(16, 0.75f, true);

    private record Question(Hash content, long peer) {}

    /** What a peer last said about a value. */
    static final class Peer {
        boolean hasValue;
        boolean pending;
        private long askedNanos = Long.MIN_VALUE / 2;
    }

    /** Asks a peer unless that was just done, and returns what is known so far. */
    Peer ask(Entry entry, Member member, AgentContext local) {
        Peer peer = questions.computeIfAbsent(new Question(entry.reference(), member.id()), _ -> new Peer());
        if (questions.size() > QUESTIONS_MAX) {
            questions.pollFirstEntry();
        }
        if (local.nowNanos() - peer.askedNanos >= REPEAT_NANOS) {
            peer.askedNanos = local.nowNanos();
            peer.pending = true;
            int last = (int) entry.referenceBytes() - 1;
            local.send(member.address(), new Message.Fetch(entry.reference(), last), Scope.GROUP);
        }
        return peer;
    }

    /** Records a response. Returns true for a negative one, which must not also end a fetch from that peer. */
    boolean onChunk(Message.Chunk chunk, long sender) {
        boolean lastByte = chunk.total() > 0 && chunk.offset() == chunk.total() - 1;
        Peer peer = lastByte || chunk.total() == 0 ? questions.get(new Question(chunk.content(), sender)) : null;
        if (peer == null || !peer.pending) {
            return false;
        }
        peer.pending = false;
        peer.hasValue = lastByte;
        return !lastByte;
    }
}
