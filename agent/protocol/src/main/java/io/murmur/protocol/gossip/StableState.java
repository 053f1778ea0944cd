package io.murmur.protocol.gossip;

import io.murmur.protocol.host.AgentContext;
import io.murmur.protocol.host.Reply;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.Scope;
import io.murmur.protocol.state.Version;
import io.murmur.protocol.wire.DatagramReader;
import io.murmur.protocol.wire.Family;
import io.murmur.protocol.wire.Message;
import io.murmur.protocol.wire.RecordReader;
import io.murmur.protocol.wire.RecordWriter;
import java.util.ArrayList;
import java.util.List;

/**
 * Compares states while ephemeral members come and go. Each agent drops their facts when it has seen them end, so roots
 * rarely match. An agent is in sync with a peer if all other entries are equal, and it has the peer's facts.
 */
public final class StableState {
    private static final int REQUEST = 1;
    private static final int RESPONSE = 2;
    private static final int KEYS_MAX = 128;
    /** A younger fact may be on its way. */
    private static final long IN_FLIGHT_MILLIS = 1_000;

    private final List<Long> facts = new ArrayList<>();
    private long digest;

    private StableState(Gossip gossip) {
        AgentContext local = gossip.local();
        digest = local.root(Scope.SWARM).prefix();
        local.replica().forEach(Scope.GROUP, entry -> {
            if (!local.roster().isEphemeral(entry.owner())
                    || !gossip.extension().endsWithOwner(entry)) {
                digest += entry.hash().prefix();
            } else if (facts.size() < KEYS_MAX && isOlder(entry, local.wallMillis() - IN_FLIGHT_MILLIS)) {
                facts.add(entry.key().prefix());
            }
        });
    }

    private static boolean isOlder(Entry entry, long millis) {
        return Version.millis(entry.version()) <= millis;
    }

    static void request(Reply reply) {
        reply.add(new Message.Extension(
                new RecordWriter().u8(Family.STABLE).u8(REQUEST).toBytes()));
    }

    /** Handles a message of {@link Family#STABLE}. Returns false if it is malformed. */
    public static boolean receive(Gossip gossip, RecordReader body, DatagramReader header, Reply reply) {
        int kind = body.u8() == Family.STABLE ? body.u8() : 0;
        long theirs = kind == RESPONSE ? body.u64() : 0;
        List<Long> keys = body.list(kind == RESPONSE ? body.u8() : 0, RecordReader::u64);
        if (!body.isComplete() || (kind != REQUEST && kind != RESPONSE)) {
            return false;
        }
        AgentContext local = gossip.local();
        if (reply.reach() != Scope.GROUP
                || header.watermark() != local.replica().watermark()) {
            return true;
        }
        if (kind == REQUEST) {
            if (gossip.sync().isSynchronised()) {
                reply.add(new StableState(gossip).response());
            }
        } else if (keys.stream().allMatch(key -> local.replica().trie().withPrefix(key) != null)
                && new StableState(gossip).digest == theirs) {
            gossip.sync().onSame(header.sender());
        }
        return true;
    }

    private Message response() {
        RecordWriter body =
                new RecordWriter().u8(Family.STABLE).u8(RESPONSE).u64(digest).u8(facts.size());
        facts.forEach(body::u64);
        return new Message.Extension(body.toBytes());
    }
}
