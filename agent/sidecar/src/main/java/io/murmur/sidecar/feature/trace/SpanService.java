package io.murmur.sidecar.feature.trace;

import io.murmur.hierarchical.query.gather.question.Fields;
import io.murmur.protocol.call.CallEvent.Received;
import io.murmur.protocol.call.CallOutcome;
import io.murmur.protocol.roster.Member;
import io.murmur.protocol.wire.Bytes;
import io.murmur.protocol.wire.RecordReader;
import io.murmur.protocol.wire.RecordWriter;
import io.murmur.sidecar.api.gather.RecentGathers;
import io.murmur.sidecar.api.http.Route;
import io.murmur.sidecar.feature.call.Workers;
import io.murmur.sidecar.host.node.Node;
import io.murmur.sidecar.os.process.TaskThreads;
import io.murmur.sidecar.trust.access.AccessRole;
import io.murmur.telemetry.recent.BufferedSpan;
import io.murmur.telemetry.recent.SpanBuffer;
import io.murmur.telemetry.trace.SpanSink;
import io.murmur.telemetry.trace.TokenBucket;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Gives this agent's spans of a trace to any member that asks. Thread-safe. */
final class SpanService implements Workers.BuiltIn {

    static final String NAME = "murmur/spans";
    /** Leaves room in a response for the resource. */
    static final int BYTES_MAX = 768 << 10;

    private static final int GUEST_HEADER_BYTES_MAX = 18 + Member.NAME_BYTES_MAX;
    private static final int PER_SECOND = 50;

    private final Node node;
    private final RecentSpans recent;
    private final Supplier<List<Route>> routes;
    private final TokenBucket limit = new TokenBucket(PER_SECOND);

    /** @param group that of the requester; 0 in a flat swarm */
    record Request(String trace, AccessRole role, long group, int bytesMax) {

        Bytes encode() {
            return new RecordWriter()
                    .text(trace)
                    .u8(role.includes(AccessRole.WRITE) ? 1 : 0) // an admin there is none here
                    .u64(group)
                    .u32(bytesMax)
                    .toBytes();
        }

        /** Later releases may append fields. A malformed request asks for no spans. */
        static Request decode(Bytes bytes) {
            RecordReader from = new RecordReader(bytes);
            return new Request(
                    from.text(32), from.u8() == 1 ? AccessRole.WRITE : AccessRole.READ, from.u64(), from.u32());
        }
    }

    /**
     * An agent's part of a trace. Times are by its clock, since the Unix epoch.
     *
     * @param startedNanos when the agent started
     * @param completeSinceNanos the agent has lost no span that ended later
     * @param omitted the spans that did not fit
     * @param guests the parts of agents that have left their spans here; their clocks are compared with this agent's
     */
    record Response(
            long receivedNanos,
            long sentNanos,
            long startedNanos,
            long completeSinceNanos,
            long group,
            int omitted,
            Map<String, Object> resource,
            List<BufferedSpan> spans,
            List<AgentSpans> guests) {

        Bytes encode() {
            RecordWriter to = new RecordWriter()
                    .u64(receivedNanos)
                    .u64(sentNanos)
                    .u64(startedNanos)
                    .u64(completeSinceNanos);
            BufferedSpan.write(to.u64(group).u32(omitted), resource).u16(spans.size());
            spans.forEach(span -> span.write(to));
            if (!guests.isEmpty()) {
                to.u16(guests.size());
                for (AgentSpans guest : guests) {
                    to.u64(guest.id())
                            .text(guest.name())
                            .u64(guest.aheadNanos())
                            .bytes(guest.response().encode());
                }
            }
            return to.toBytes();
        }

        /** Returns null if the response is malformed. */
        static @Nullable Response decode(Bytes bytes) {
            RecordReader from = new RecordReader(bytes);
            Response response = read(from, true);
            var _ = from.bytes(from.remaining()); // later releases may append fields
            return from.ifComplete(response);
        }

        private static Response read(RecordReader from, boolean withGuests) {
            return new Response(
                    time(from),
                    time(from),
                    time(from),
                    time(from),
                    from.u64(),
                    Fields.count(from),
                    BufferedSpan.readAttributes(from),
                    from.list(from.u16(), BufferedSpan::read),
                    withGuests && from.remaining() >= Short.BYTES
                            ? from.list(from.u16(), Response::readGuest)
                            : List.of());
        }

        private static AgentSpans readGuest(RecordReader from) {
            long id = from.u64();
            String name = from.text(Member.NAME_BYTES_MAX);
            long aheadNanos = Math.clamp(from.u64(), -BufferedSpan.NANOS_MAX / 2, BufferedSpan.NANOS_MAX / 2);
            return new AgentSpans(id, name, read(from, false), aheadNanos);
        }
    }

    static long time(RecordReader from) {
        return Math.clamp(from.u64(), 0, BufferedSpan.NANOS_MAX);
    }

    SpanService(Node node, RecentSpans recent, Supplier<List<Route>> routes) {
        this.node = node;
        this.recent = recent;
        this.routes = routes;
    }

    /** An empty response means that the buffer is off. */
    @Override
    public void serve(Received call, BiConsumer<CallOutcome, Bytes> respond) {
        long receivedNanos = SpanSink.nowNanos();
        if (!limit.tryAcquire(node.nowNanos())) {
            respond.accept(CallOutcome.BUSY, Bytes.NONE);
            return;
        }
        TaskThreads.start(() -> {
            Response response = read(Request.decode(call.body()), false, receivedNanos);
            respond.accept(CallOutcome.OK, response == null ? Bytes.NONE : response.encode());
        });
    }

    /** Returns null if the buffer is off. May block. */
    @Nullable
    Response read(Request request, boolean local, long receivedNanos) {
        SpanBuffer buffer = recent.current();
        if (buffer == null) {
            return null;
        }
        RecordWriter own = new RecordWriter();
        buffer.spans(request.trace).forEach(span -> span.write(own));
        long left = Math.min(request.bytesMax, BYTES_MAX) - (long) own.length();
        List<AgentSpans> guests = new ArrayList<>();
        for (SpanBuffer.Guest guest : buffer.guests(request.trace)) {
            Request rest = new Request(request.trace, request.role, request.group, (int) Math.max(left, 0));
            Response part = part(rest, false, guest.buffer(), guest.group(), 0, guest.aheadNanos(), List.of());
            if (!part.spans.isEmpty()) {
                guests.add(new AgentSpans(guest.id(), guest.name(), part, guest.aheadNanos()));
                left -= GUEST_HEADER_BYTES_MAX + part.encode().length();
            }
        }
        return part(request, local, buffer, RecentGathers.groupOf(node), receivedNanos, 0, guests);
    }

    private Response part(
            Request request,
            boolean local,
            SpanBuffer buffer,
            long group,
            long receivedNanos,
            long aheadNanos,
            List<AgentSpans> guests) {
        List<BufferedSpan> all =
                redact(buffer.spans(request.trace), new SpanReader(request.role, local, request.group == group));
        RecordWriter size = new RecordWriter();
        List<BufferedSpan> fitting = all.stream()
                .takeWhile(span -> span.write(size).length() <= Math.min(request.bytesMax, BYTES_MAX))
                .toList();
        long nowNanos = SpanSink.nowNanos() + aheadNanos;
        return new Response(
                receivedNanos,
                nowNanos,
                nowNanos - buffer.ageNanos(),
                nowNanos - buffer.completeForNanos(),
                group,
                all.size() - fitting.size(),
                fitting.isEmpty() ? Map.of() : buffer.resource(),
                fitting,
                guests);
    }

    List<BufferedSpan> redact(List<BufferedSpan> spans, SpanReader reader) {
        return spans.stream().map(span -> reader.redact(span, routes)).toList();
    }
}
