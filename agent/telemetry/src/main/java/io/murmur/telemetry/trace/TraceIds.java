package io.murmur.telemetry.trace;

import io.murmur.protocol.random.SplitMix64;
import io.opentelemetry.api.trace.SpanContext;
import io.opentelemetry.api.trace.SpanId;
import io.opentelemetry.api.trace.TraceFlags;
import io.opentelemetry.api.trace.TraceId;
import io.opentelemetry.api.trace.TraceState;
import java.util.HexFormat;
import java.util.concurrent.ThreadLocalRandom;

/** Chooses the ids of spans before they are recorded. Loads no class of the SDK. */
public final class TraceIds {

    /** "--trace" in ASCII. */
    private static final long COMMAND = 0x2D2D7472616365L;

    private TraceIds() {}

    /** Returns the id of a trace that a command starts. Its upper half is a hash of the lower, so agents recognise it. */
    public static String ofCommand(long random) {
        return HexFormat.of().toHexDigits(SplitMix64.mix(random ^ COMMAND))
                + HexFormat.of().toHexDigits(random);
    }

    public static boolean isOfCommand(String trace) {
        return trace.equals(ofCommand(HexFormat.fromHexDigitsToLong(trace, 16, 32)));
    }

    /** Returns random ids for a child span. */
    public static SpanContext child(SpanContext parent) {
        return child(parent, ThreadLocalRandom.current().nextLong());
    }

    public static SpanContext child(SpanContext parent, long id) {
        return SpanContext.create(
                parent.getTraceId(), SpanId.fromLong(id == 0 ? 1 : id), parent.getTraceFlags(), parent.getTraceState());
    }

    /** Returns the ids of the first span in the trace whose id has this lower half. */
    public static SpanContext root(long traceLow) {
        return SpanContext.create(
                TraceId.fromLongs(Operation.traceHigh(traceLow), traceLow),
                SpanId.fromLong(Operation.root(traceLow)),
                TraceFlags.getSampled(),
                TraceState.getDefault());
    }
}
