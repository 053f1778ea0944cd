package io.murmur.sidecar.node;

import io.murmur.protocol.event.Inquiry;
import io.murmur.protocol.gossip.Answers;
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
public final class Inquiries implements Observer {
    /** The maximum number of concurrent queries per agent. */
    public static final int OPEN_MAX = 64;

    /** Prefixes every response, because the protocol cannot carry an empty one. */
    private static final byte PREFIX = 0;

    private final Map<Long, Gathering> open = new ConcurrentHashMap<>();

    /**
     * One agent's response to a query.
     *
     * @param from the responder's id
     * @param afterNanos the time since the query was sent
     */
    public record Answer(long from, Bytes text, long afterNanos) {}

    /** Collects the responses to one query. */
    public final class Gathering implements AutoCloseable {
        private final Inquiry inquiry;
        private final long startNanos = System.nanoTime();
        private final Map<Long, Answer> responses = new ConcurrentHashMap<>();
        private final CountDownLatch missing;

        private Gathering(Inquiry inquiry, int expected) {
            this.inquiry = inquiry;
            this.missing = new CountDownLatch(expected);
        }

        private void add(long from, Bytes response) {
            Bytes text = response.part(1, response.length() - 1);
            if (responses.putIfAbsent(from, new Answer(from, text, System.nanoTime() - startNanos)) == null) {
                missing.countDown();
            }
        }

        /**
         * Waits until all targets have responded or the query times out. Halfway through, resends the query to the
         * given members that have not responded.
         */
        public List<Answer> await(Node node, List<Member> targets) throws InterruptedException {
            long halfMillis = inquiry.withinMillis() / 2;
            if (!missing.await(halfMillis, TimeUnit.MILLISECONDS)) {
                targets.stream()
                        .filter(member -> !responses.containsKey(member.id())
                                && member.id() != node.self().id())
                        .forEach(member -> {
                            var _ = node.execute((agent, now) -> { // may fail: a stopped agent need not retry
                                agent.remind(now, inquiry, member);
                                return true;
                            });
                        });
                var _ = missing.await(inquiry.withinMillis() - halfMillis, TimeUnit.MILLISECONDS);
            }
            return List.copyOf(responses.values());
        }

        @Override
        public void close() {
            open.remove(inquiry.number());
        }
    }

    /**
     * Starts collecting responses. Call before sending the query.
     *
     * @param expected the number of responses to expect
     * @throws IllegalStateException if {@link #OPEN_MAX} queries are already open
     */
    public Gathering gather(Inquiry inquiry, int expected) {
        if (open.size() >= OPEN_MAX) {
            throw new IllegalStateException("this agent already has " + OPEN_MAX + " open queries");
        }
        Gathering collector = new Gathering(inquiry, expected);
        open.put(inquiry.number(), collector);
        return collector;
    }

    /** Responds to a local or remote query. A response that is too long is truncated. */
    public void answer(Node node, Inquiry inquiry, byte[] text) {
        byte[] response = new byte[1 + truncatedLength(text, Answers.BYTES_MAX - 1)];
        response[0] = PREFIX;
        System.arraycopy(text, 0, response, 1, response.length - 1);
        Gathering own = open.get(inquiry.number());
        if (own != null) {
            own.add(node.self().id(), Bytes.of(response));
        } else if (!inquiry.asker().equals(node.self().address())) { // otherwise a local query has timed out
            var _ = node.execute((agent, now) -> {
                agent.answer(now, inquiry, Bytes.of(response));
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
        if (event instanceof Answers.Arrived(Hash name, long from, Bytes response)) {
            for (Gathering collector : open.values()) {
                if (collector.inquiry.answerOf(from).equals(name)) {
                    collector.add(from, response);
                }
            }
        }
    }
}
