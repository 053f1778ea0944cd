package io.murmur.sidecar.feature.trace;

import io.murmur.protocol.call.CallEvent.Received;
import io.murmur.protocol.call.CallOutcome;
import io.murmur.protocol.roster.Member;
import io.murmur.protocol.wire.Bytes;
import io.murmur.protocol.wire.RecordReader;
import io.murmur.protocol.wire.RecordWriter;
import io.murmur.sidecar.api.gather.RecentGathers;
import io.murmur.sidecar.api.http.ApiException;
import io.murmur.sidecar.api.http.Encodings;
import io.murmur.sidecar.feature.call.OpenCalls;
import io.murmur.sidecar.feature.call.Workers;
import io.murmur.sidecar.host.node.Node;
import io.murmur.sidecar.os.process.TaskThreads;
import io.murmur.sidecar.trust.access.AccessRole;
import io.murmur.telemetry.FeatureSignals;
import io.murmur.telemetry.recent.BufferedSpan;
import io.murmur.telemetry.recent.SpanBuffer;
import io.murmur.telemetry.recent.SpanBuffer.Aged;
import io.murmur.telemetry.recent.SpanBuffer.Contents;
import io.murmur.telemetry.trace.SpanSink;
import io.murmur.telemetry.trace.TokenBucket;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Passes the spans of an ephemeral agent that leaves to a lasting member. It makes one attempt, because each delays the
 * job's exit. Thread-safe.
 */
final class SpanHandover implements Workers.BuiltIn {

    private static final int BYTES_MAX = 256 << 10;
    private static final Duration TIMEOUT = Duration.ofSeconds(1);
    private static final int PER_SECOND = 50;

    private final Node node;
    private final OpenCalls calls;
    private final RecentSpans recent;
    private final SpanService service;
    private final TokenBucket limit = new TokenBucket(PER_SECOND);

    /** @param erased the version of the sender's last erasure */
    record Request(long sentNanos, long erased, long group, Contents contents) {

        Bytes encode() {
            RecordWriter to = new RecordWriter().u64(sentNanos).u64(erased).u64(group);
            to.u64(contents.ageNanos()).u64(contents.completeForNanos());
            BufferedSpan.write(to, contents.resource()).u16(contents.spans().size());
            contents.spans()
                    .forEach(aged -> aged.span().write(to.text(aged.trace()).u64(aged.ageNanos())));
            return to.toBytes();
        }

        /** Returns null if the request is malformed. */
        static @Nullable Request decode(Bytes bytes) {
            RecordReader from = new RecordReader(bytes);
            Request request = new Request(
                    SpanService.time(from),
                    from.u64(),
                    from.u64(),
                    new Contents(
                            SpanService.time(from),
                            SpanService.time(from),
                            BufferedSpan.readAttributes(from),
                            from.list(
                                    from.u16(),
                                    in -> new Aged(in.text(32), SpanService.time(in), BufferedSpan.read(in)))));
            var _ = from.bytes(from.remaining()); // later releases may append fields
            return from.ifComplete(request);
        }
    }

    SpanHandover(Node node, OpenCalls calls, RecentSpans recent, SpanService service) {
        this.node = node;
        this.calls = calls;
        this.recent = recent;
        this.service = service;
    }

    /** Blocks for up to the timeout. After a failure, traces report that this agent has left. */
    void give() {
        try {
            SpanBuffer buffer = recent.current();
            long erased = recent.erased();
            Contents latest = buffer == null ? null : buffer.latest(BYTES_MAX);
            if (latest != null && !latest.spans().isEmpty()) {
                send(erased, latest)
                        .orTimeout(TIMEOUT.toNanos(), TimeUnit.NANOSECONDS)
                        .join();
            }
        } catch (ApiException | RuntimeException e) {
            System.getLogger(SpanHandover.class.getName()).log(Level.DEBUG, "the spans were not handed over: " + e);
        }
    }

    private CompletableFuture<?> send(long erased, Contents latest) throws ApiException {
        List<Member> lasting =
                node.view().roster().select(member -> member.status().live() && !member.ephemeral());
        // the keeper gets only what it could have fetched
        SpanReader keeper = new SpanReader(AccessRole.WRITE, false, !lasting.isEmpty());
        List<Aged> spans = latest.spans().stream()
                .map(aged -> new Aged(
                        aged.trace(),
                        aged.ageNanos(),
                        service.redact(List.of(aged.span()), keeper).getFirst()))
                .toList();
        Contents visible = new Contents(latest.ageNanos(), latest.completeForNanos(), latest.resource(), spans);
        Bytes body = new Request(SpanSink.nowNanos(), erased, RecentGathers.groupOf(node), visible).encode();
        if (!lasting.isEmpty()) {
            Member any = lasting.get(ThreadLocalRandom.current().nextInt(lasting.size()));
            return calls.call(OpenCalls.SPAN_HANDOVER, any, body, TIMEOUT);
        }
        long leader = node.execute((agent, _) ->
                        agent.extension().lastingLeaders().findAny().orElse(0))
                .orTimeout(TIMEOUT.toNanos(), TimeUnit.NANOSECONDS)
                .join();
        return leader == 0
                ? CompletableFuture.completedFuture(null)
                : calls.call(OpenCalls.SPAN_HANDOVER, Encodings.hex(leader), body, TIMEOUT, FeatureSignals.NONE);
    }

    @Override
    public void serve(Received call, BiConsumer<CallOutcome, Bytes> respond) {
        long receivedNanos = SpanSink.nowNanos();
        if (!limit.tryAcquire(node.nowNanos())) {
            respond.accept(CallOutcome.BUSY, Bytes.NONE);
            return;
        }
        TaskThreads.start(() -> {
            Request request = Request.decode(call.body());
            boolean kept = request != null && keep(call, request, request.sentNanos - receivedNanos);
            respond.accept(kept ? CallOutcome.OK : CallOutcome.FAILED, Bytes.NONE);
        });
    }

    private boolean keep(Received call, Request request, long aheadNanos) {
        // the call's delay explains a clock that seems a little behind
        long skewNanos = aheadNanos <= 0 && aheadNanos >= -TIMEOUT.toNanos() ? 0 : aheadNanos;
        return recent.keep(
                request.erased,
                buffer -> buffer.keep(call.caller(), call.callerName(), request.group, skewNanos, request.contents));
    }
}
