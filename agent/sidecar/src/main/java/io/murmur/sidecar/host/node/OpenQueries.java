package io.murmur.sidecar.host.node;

import io.murmur.protocol.event.QueryHeader;
import io.murmur.protocol.gossip.QueryResponses;
import io.murmur.protocol.host.Event;
import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.roster.Member;
import io.murmur.protocol.wire.Bytes;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/** Collects the responses to this agent's queries, and sends its responses to those of others. Thread-safe. */
public final class OpenQueries implements Observer {
    /** The maximum number of concurrent queries per agent. */
    public static final int OPEN_MAX = 64;

    /** The maximum length of a response. */
    public static final int RESPONSE_BYTES_MAX = QueryResponses.BYTES_MAX - 1;

    /** Prefixes every response, because the protocol cannot carry an empty one. */
    private static final byte PREFIX = 0;

    private final Map<Long, ResponseCollector> open = new ConcurrentHashMap<>();

    /**
     * One agent's response to a query.
     *
     * @param from the responder's id
     * @param afterNanos the time since the query was sent
     */
    public record MemberResponse(long from, Bytes text, long afterNanos) {}

    /** Collects the responses to one query. */
    public final class ResponseCollector implements AutoCloseable {
        private final QueryHeader inquiry;
        private final long startNanos = System.nanoTime();
        private final Map<Long, MemberResponse> responses = new ConcurrentHashMap<>();
        private final CountDownLatch missing;

        private ResponseCollector(QueryHeader inquiry, int expected) {
            this.inquiry = inquiry;
            this.missing = new CountDownLatch(expected);
        }

        private void add(long from, Bytes response) {
            Bytes text = response.part(1, response.length() - 1);
            if (responses.putIfAbsent(from, new MemberResponse(from, text, System.nanoTime() - startNanos)) == null) {
                missing.countDown();
            }
        }

        /**
         * Waits until all targets have responded or the query times out. Halfway through, resends the query to the
         * given members that have not responded.
         */
        public List<MemberResponse> await(Node node, List<Member> targets) throws InterruptedException {
            long halfMillis = inquiry.timeoutMillis() / 2;
            if (!missing.await(halfMillis, TimeUnit.MILLISECONDS)) {
                targets.stream()
                        .filter(member -> !responses.containsKey(member.id())
                                && member.id() != node.self().id())
                        .forEach(member -> {
                            var _ = node.execute((agent, now) -> { // may fail: a stopped agent need not retry
                                agent.requestResponse(now, inquiry, member);
                                return true;
                            });
                        });
                var _ = missing.await(inquiry.timeoutMillis() - halfMillis, TimeUnit.MILLISECONDS);
            }
            return List.copyOf(responses.values());
        }

        @Override
        public void close() {
            open.remove(inquiry.id());
        }
    }

    /**
     * Starts collecting responses. Call before sending the query.
     *
     * @param expected the number of responses to expect
     * @throws IllegalStateException if {@link #OPEN_MAX} queries are already open
     */
    public ResponseCollector collect(QueryHeader inquiry, int expected) {
        if (open.size() >= OPEN_MAX) {
            throw new IllegalStateException("this agent already has " + OPEN_MAX + " open queries");
        }
        ResponseCollector collector = new ResponseCollector(inquiry, expected);
        open.put(inquiry.id(), collector);
        return collector;
    }

    /** Responds to a local or remote query. A response that is too long is truncated. */
    public void respond(Node node, long author, QueryHeader inquiry, byte[] text) {
        byte[] response = new byte[1 + truncatedLength(text, RESPONSE_BYTES_MAX)];
        response[0] = PREFIX;
        System.arraycopy(text, 0, response, 1, response.length - 1);
        ResponseCollector own = open.get(inquiry.id());
        if (own != null) {
            own.add(node.self().id(), Bytes.of(response));
        } else if (!inquiry.requester().equals(node.self().address())) { // otherwise a local query has timed out
            var _ = node.execute((agent, now) -> {
                agent.respond(now, author, inquiry, Bytes.of(response));
                return true;
            });
        }
    }

    /** Returns the longest prefix length, up to {@code lengthMax}, that does not split a UTF-8 character. */
    private static int truncatedLength(byte[] text, int lengthMax) {
        int end = Math.min(text.length, lengthMax);
        while (end > 0 && end < text.length && (text[end] & 0xC0) == 0x80) {
            end--;
        }
        return end;
    }

    @Override
    public void event(Event event) {
        if (event instanceof QueryResponses.Received(Hash name, long from, Bytes response)) {
            for (ResponseCollector collector : open.values()) {
                if (collector.inquiry.responseId(from).equals(name)) {
                    collector.add(from, response);
                }
            }
        }
    }
}
