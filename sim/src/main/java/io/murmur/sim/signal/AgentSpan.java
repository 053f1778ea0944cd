package io.murmur.sim.signal;

import io.opentelemetry.sdk.resources.Resource;
import io.opentelemetry.sdk.trace.data.DelegatingSpanData;
import io.opentelemetry.sdk.trace.data.EventData;
import io.opentelemetry.sdk.trace.data.SpanData;
import java.util.List;
import java.util.function.IntFunction;

/** A span that carries the resource of its agent, as if each agent had its own SDK. */
final class AgentSpan extends DelegatingSpanData {
    private final int agent;
    private final IntFunction<Resource> resources;
    private final long shiftNanos;

    /**
     * Wraps a span.
     *
     * @param agent the agent's index
     * @param resources returns an agent's resource; called on each export
     * @param shiftNanos added to its times
     */
    AgentSpan(SpanData span, int agent, IntFunction<Resource> resources, long shiftNanos) {
        super(span);
        this.agent = agent;
        this.resources = resources;
        this.shiftNanos = shiftNanos;
    }

    @Override
    public long getStartEpochNanos() {
        return super.getStartEpochNanos() + shiftNanos;
    }

    @Override
    public long getEndEpochNanos() {
        return super.getEndEpochNanos() + shiftNanos;
    }

    @Override
    public List<EventData> getEvents() {
        return super.getEvents().stream()
                .map(event ->
                        EventData.create(event.getEpochNanos() + shiftNanos, event.getName(), event.getAttributes()))
                .toList();
    }

    @Override
    public Resource getResource() {
        return resources.apply(agent);
    }
}
