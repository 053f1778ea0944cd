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
 * rarely match. An agent is in sync with a peer up to some time if it has the peer's facts, and all other entries are
 * equal.
 */
public final class StableState {
    private static final int REQUEST = 1;
    private static final int RESPONSE = 2;
    private static final int KEYS_MAX = 128;
    /** A comparison reads all entries. A larger state takes longer to copy than to stop changing. */
    private static final int ENTRIES_MAX = 16_384;
    /** A younger entry may be on its way. */
    private static final long IN_FLIGHT_MILLIS = 3_000;

    private final List<Long> facts = new ArrayList<>();
    /** A repair leaves these out, because they are still being gossiped. Nobody sends them to a newcomer. */
    private final List<Entry> young = new ArrayList<>();

    private long digest;

    private StableState(Gossip gossip, long untilMillis) {
        AgentContext local = gossip.local();
        for (Entry entry : local.gossipedState().trie()) {
            if (Version.millis(entry.version()) > untilMillis) {
                continue;
            }
            if (young.size() < KEYS_MAX && Version.millis(entry.version()) > local.wallMillis() - IN_FLIGHT_MILLIS) {
                young.add(entry);
            }
            if (!local.roster().isEphemeral(entry.owner())
                    || !gossip.extension().endsWithOwner(entry)) {
                digest += entry.hash().prefix();
            } else if (facts.size() < KEYS_MAX) {
                facts.add(entry.key().prefix());
            }
        }
    }

    /** Requests a comparison if the agent needs one. A newcomer needs what was written before it started. */
    static void requestIfDue(Gossip gossip, Reply reply) {
        AgentContext local = gossip.local();
        if (local.roster().ephemeral() > 0 && local.isInGroup() && needsMatch(gossip) && isSmall(local)) {
            RecordWriter body = new RecordWriter().u8(Family.STABLE).u8(REQUEST);
            reply.add(
                    new Message.Extension(body.u64(gossip.sync().sinceMillis()).toBytes()));
        }
    }

    /** Returns whether the agent is waiting for a match, or would soon be out of sync without one. */
    private static boolean needsMatch(Gossip gossip) {
        return !gossip.sync().hasSynchronised()
                || gossip.sync().unmatchedNanos() > gossip.settings().quietIntervalNanosMax() / 2;
    }

    private static boolean isSmall(AgentContext local) {
        return local.gossipedState().size() <= ENTRIES_MAX;
    }

    /** Handles a message of {@link Family#STABLE}. Returns false if it is malformed. */
    public static boolean receive(Gossip gossip, RecordReader body, DatagramReader header, Reply reply) {
        int kind = body.u8() == Family.STABLE ? body.u8() : 0;
        AgentContext local = gossip.local();
        long untilMillis = body.u64();
        long theirs = kind == RESPONSE ? body.u64() : 0;
        List<Long> keys = body.list(kind == RESPONSE ? body.u8() : 0, RecordReader::u64);
        boolean valid = body.isComplete() && (kind == REQUEST || kind == RESPONSE);
        if (!valid
                || reply.reach() != Scope.GROUP
                || header.watermark() != local.gossipedState().watermark()
                || !isSmall(local)) {
            return valid;
        }
        if (kind == REQUEST && gossip.sync().hasSynchronised()) {
            respond(gossip, Math.max(untilMillis, local.wallMillis() - IN_FLIGHT_MILLIS), reply);
        } else if (kind == RESPONSE
                && keys.stream().allMatch(key -> local.gossipedState().trie().withPrefix(key) != null)
                && new StableState(gossip, untilMillis).digest == theirs) {
            gossip.sync().onSame(header.sender(), Math.min(untilMillis, local.wallMillis()));
        }
        return true;
    }

    private static void respond(Gossip gossip, long untilMillis, Reply reply) {
        StableState own = new StableState(gossip, untilMillis);
        RecordWriter body = new RecordWriter().u8(Family.STABLE).u8(RESPONSE).u64(untilMillis);
        body.u64(own.digest).u8(own.facts.size());
        own.facts.forEach(body::u64);
        reply.add(new Message.Extension(body.toBytes()));
        own.young.forEach(entry -> reply.add(gossip.repair().offer(entry)));
    }
}
