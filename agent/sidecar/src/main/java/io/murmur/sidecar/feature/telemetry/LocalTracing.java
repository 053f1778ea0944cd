package io.murmur.sidecar.feature.telemetry;

import io.murmur.config.Config;
import io.murmur.protocol.host.Event;
import io.murmur.sidecar.host.node.Traces;
import io.murmur.telemetry.FeatureRecorder;
import io.murmur.telemetry.FeatureSignals;
import io.murmur.telemetry.LedgerSignals;
import io.murmur.telemetry.RequestSignals;
import io.murmur.telemetry.recent.SpanBuffer;
import io.murmur.telemetry.trace.DerivedIds;
import io.murmur.telemetry.trace.SpanPolicy;
import io.murmur.telemetry.trace.SpanSink;
import io.murmur.telemetry.trace.Spans;
import io.murmur.telemetry.trace.TraceAdmission;
import io.murmur.telemetry.vocabulary.Build;
import io.opentelemetry.api.OpenTelemetry;
import io.opentelemetry.api.trace.Tracer;
import io.opentelemetry.context.Context;
import io.opentelemetry.sdk.trace.ReadWriteSpan;
import io.opentelemetry.sdk.trace.ReadableSpan;
import io.opentelemetry.sdk.trace.SdkTracerProvider;
import io.opentelemetry.sdk.trace.SpanProcessor;
import io.opentelemetry.sdk.trace.samplers.Sampler;

/**
 * The instrumentation of an agent that exports nothing. It starts no trace, but continues those of applications and
 * peers into its buffer. The SDK is loaded once there is a span.
 */
public final class LocalTracing implements AgentSignals {

    private final long agent;
    private final Spans spans;

    public LocalTracing(Config config, long agent, String version, SpanBuffer buffer) {
        this.agent = agent;
        this.spans = new Spans(
                sink(config, agent, version, buffer),
                SpanPolicy.off(),
                config.swarm().id().hashCode(),
                new TraceAdmission(config.telemetry().following(), null));
    }

    static SpanSink sink(Config config, long agent, String version, SpanBuffer buffer) {
        return SpanSink.deferred(() -> Sdk.tracer(config, agent, version), buffer);
    }

    /**
     * A class of its own, so that verifying the outer one loads nothing of the SDK. It is an empty processor, because the
     * SDK records nothing without one.
     */
    private static final class Sdk implements SpanProcessor {
        static Tracer tracer(Config config, long agent, String version) {
            return SdkTracerProvider.builder()
                    .setResource(AgentTelemetry.resource(config, agent, version).resource())
                    .setSampler(Sampler.alwaysOn())
                    .setIdGenerator(new DerivedIds())
                    .addSpanProcessor(new Sdk())
                    .build()
                    .get(Build.SCOPE);
        }

        @Override
        public void onStart(Context parent, ReadWriteSpan span) {}

        @Override
        public boolean isStartRequired() {
            return false;
        }

        @Override
        public void onEnd(ReadableSpan span) {}

        @Override
        public boolean isEndRequired() {
            return false;
        }
    }

    @Override
    public Traces traces() {
        return new NodeTraces(spans);
    }

    @Override
    public RequestSignals requests() {
        return new RequestSignals(spans);
    }

    @Override
    public FeatureSignals features() {
        return new FeatureRecorder(spans);
    }

    @Override
    public LedgerSignals ledger() {
        return new LedgerSignals(OpenTelemetry.noop(), spans.sink());
    }

    @Override
    public void flush() {
        spans.sink().flush();
    }

    @Override
    public void event(Event event) {
        spans.recordIfTraced(agent, event);
    }
}
