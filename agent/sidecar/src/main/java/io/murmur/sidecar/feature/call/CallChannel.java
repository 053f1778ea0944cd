package io.murmur.sidecar.feature.call;

import io.murmur.protocol.call.CallEvent.Received;
import io.murmur.protocol.call.CallOutcome;
import io.murmur.protocol.call.CallRequest;
import io.murmur.protocol.call.StreamPart;
import io.murmur.protocol.wire.Bytes;
import io.murmur.sidecar.api.http.ApiException;
import io.murmur.sidecar.api.http.ApiRequest;
import io.murmur.sidecar.api.http.ApiResponse;
import io.murmur.sidecar.api.http.ChangeStream;
import io.murmur.sidecar.api.http.Encodings;
import io.murmur.sidecar.api.http.Frame;
import io.murmur.sidecar.api.http.FrameChannel;
import io.murmur.sidecar.api.http.Json;
import io.murmur.sidecar.api.http.Pace;
import io.murmur.sidecar.api.http.Problem;
import io.murmur.sidecar.api.http.UnreadOutput;
import io.murmur.sidecar.feature.call.OpenCalls.Response;
import io.murmur.sidecar.feature.call.Workers.Attachment;
import io.murmur.telemetry.FeatureSignals;
import io.netty.channel.Channel;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** One connection that carries many calls as frames: those that its client makes, or those that it serves. */
final class CallChannel implements ApiResponse.Stream {
    private static final int CALL = 1;
    private static final int CANCEL = 2;
    private static final int RESPONSE = 3;
    private static final int FAILURE = 4;
    private static final int READY = 5;
    private static final int PART = 6;
    private static final int CREDIT = 7;
    private static final int STREAM = 8;
    private static final int SYNC = 9;
    private static final int MOVE = 10;
    private static final int AUDITED_MAX = 256;

    /** What a frame counts against its team's requests. A call counts one more. */
    private static final double FRAME_COST = 0.1;

    /** Refusals and responses that are under way arrive within this time. */
    private static final long RETIRE_MILLIS = 500;

    private final ApiRequest upgrade;
    private final OpenCalls calls;
    private final Workers workers;
    private final FeatureSignals signals;
    private @Nullable Attachment attachment;
    private final long heartbeatNanos;
    private final Map<Long, CallProgress> open = new ConcurrentHashMap<>();

    /** The services, or else agents, that the audit log has for this connection. */
    private final Set<String> audited = new HashSet<>();

    /** Whether its job has moved, so that it only finishes the open calls. */
    private boolean retired;

    CallChannel(
            ApiRequest upgrade,
            OpenCalls calls,
            Workers workers,
            FeatureSignals signals,
            @Nullable Attachment attachment,
            long heartbeatNanos) {
        this.upgrade = upgrade;
        this.calls = calls;
        this.workers = workers;
        this.signals = signals;
        this.attachment = attachment;
        this.heartbeatNanos = heartbeatNanos;
    }

    @Override
    public ChangeStream start(Channel channel) {
        FrameChannel frames = new FrameChannel(channel);
        frames.start(frame -> receive(frames, channel, frame));
        long worker = attachment == null ? 0 : attachment.id();
        Runnable ready = () -> frames.send(new Frame(READY, worker, Long.toString(WorkerStream.clockMillis())));
        if (attachment == null) {
            ready.run();
        } else {
            attachment.framed = true;
            attachment.start(new Frames(frames, channel), ready);
        }
        var heartbeat =
                channel.eventLoop().scheduleAtFixedRate(ready, heartbeatNanos, heartbeatNanos, TimeUnit.NANOSECONDS);
        var _ = channel.closeFuture().addListener(_ -> {
            heartbeat.cancel(false);
            discard();
        });
        return () -> {};
    }

    @Override
    public void discard() {
        open.values().forEach(call -> call.result.cancel(false));
        if (attachment != null) {
            attachment.close(WorkerStream.DISCONNECTED);
        }
    }

    @Override
    public void retire(Channel channel) {
        retired = true;
        if (attachment != null) {
            attachment.move();
        } else if (channel.isOpen()) {
            Runnable check = open.isEmpty() ? new FrameChannel(channel)::end : () -> retire(channel);
            var _ = channel.eventLoop().schedule(check, RETIRE_MILLIS, TimeUnit.MILLISECONDS);
        }
    }

    private void receive(FrameChannel frames, Channel channel, Frame frame) {
        Pace pace = upgrade.pace();
        if (pace != null) {
            frames.delay(pace.charge(FRAME_COST + frame.body().length() / Pace.REQUEST_BYTES));
        }
        if ((frame.kind() == CALL || frame.kind() == STREAM) && !open.containsKey(frame.id())) {
            call(frames, frame);
        } else if (frame.kind() == CANCEL) {
            Optional.ofNullable(open.get(frame.id())).ifPresent(call -> call.result.cancel(false));
        } else if (frame.kind() == SYNC) {
            frames.send(new Frame(SYNC, frame.id()));
        } else if (frame.kind() == MOVE && attachment == null) {
            takeOver(frame.id(), new Frames(frames, channel));
        } else if (frame.kind() == CREDIT) {
            int cost = Integer.parseInt(frame.text(0));
            Optional.ofNullable(open.get(frame.id())).ifPresent(call -> call.consume(cost));
        } else if (frame.kind() == PART && frame.body().length() <= CallRequest.BODY_BYTES_MAX) {
            long id = frame.id();
            workers.emit(
                    upgrade.caller(),
                    id,
                    new StreamPart(frame.body(), !frame.texts().isEmpty()),
                    cost -> frames.send(new Frame(CREDIT, id, Integer.toString(cost))));
        } else if ((frame.kind() == RESPONSE || frame.kind() == FAILURE)
                && frame.body().length() <= CallRequest.BODY_BYTES_MAX) {
            CallOutcome failure = frame.texts().contains("declined") ? CallOutcome.BUSY : CallOutcome.FAILED;
            var _ = workers.respond(
                    upgrade.caller(), frame.id(), frame.kind() == RESPONSE ? CallOutcome.OK : failure, frame.body());
        } else {
            frames.end();
        }
    }

    /** Continues the calls of a worker's stream of events, whose responses would go to its job's next gateway. */
    private void takeOver(long worker, Frames frames) {
        Attachment moving = workers.find(worker);
        if (moving != null && moving.isOpenTo(upgrade.caller()) && moving.continueOn(frames)) {
            attachment = moving;
        } else {
            frames.drained();
        }
    }

    private void call(FrameChannel frames, Frame frame) {
        long id = frame.id();
        CompletableFuture<Response> result;
        ApiRequest request = upgrade;
        try {
            if (retired) {
                throw new ApiException(OpenCalls.leaving());
            }
            Pace pace = upgrade.pace();
            if (pace != null) {
                frames.delay(pace.admit(1));
            }
            request = upgrade.framed(frame.text(0), CallSpec.PARAMETERS);
            CallSpec spec = CallSpec.of(request, index -> frame.text(1 + index), frame.body());
            CallProgress call = calls.call(
                    spec,
                    signals.causedByApplication(spec.traceparent()),
                    frame.kind() == STREAM
                            ? part -> frames.send(new Frame(
                                    PART, id, part.continues() ? List.of("continues") : List.of(), part.bytes()))
                            : null);
            open.put(id, call);
            if (audited.size() == AUDITED_MAX) {
                audited.clear();
            }
            if (audited.add(spec.service().isEmpty() ? "@" + spec.agent() : spec.service())) {
                upgrade.audit(request, ApiResponse.noContent());
            }
            result = call.result;
        } catch (ApiException e) {
            upgrade.audit(request, ApiResponse.problem(e.problem()));
            result = CompletableFuture.failedFuture(e);
        }

        var _ = result.whenComplete((response, failure) -> {
            open.remove(id);
            if (failure == null) {
                List<String> callee = List.of(Encodings.hex(response.agent()), response.agentName());
                frames.send(new Frame(RESPONSE, id, callee, response.body()));
            } else if (!(failure instanceof CancellationException)) {
                Problem problem = upgrade.translation().show(OpenCalls.problem(failure));
                frames.send(new Frame(FAILURE, id, List.of(), Bytes.of(Json.bytes(problem))));
            }
        });
    }

    private record Frames(FrameChannel frames, Channel channel) implements Worker {
        @Override
        public boolean offer(Received call) {
            boolean reads = !UnreadOutput.isBehind(channel);
            if (reads) {
                CallOrigin origin = CallOrigin.of(call);
                List<String> texts = List.of(
                        origin.id(),
                        origin.name(),
                        Boolean.toString(call.proven()),
                        Long.toString(call.timeoutNanos() / 1_000_000),
                        call.traceparent(),
                        Long.toString(WorkerStream.clockMillis()),
                        origin.team(),
                        origin.job(),
                        call.metadata().tracestate(),
                        call.metadata().baggage());
                frames.send(new Frame(CALL, call.id(), texts, call.body()));
            }
            return reads;
        }

        @Override
        public void cancel(long call) {
            frames.send(new Frame(CANCEL, call));
        }

        @Override
        public void move() {
            frames.send(new Frame(MOVE, 0));
        }

        @Override
        public void drained() {
            frames.end();
        }
    }
}
