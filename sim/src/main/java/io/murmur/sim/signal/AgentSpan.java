package io.murmur.sim.signal;

import io.opentelemetry.sdk.resources.Resource;
import io.opentelemetry.sdk.trace.data.DelegatingSpanData;
import io.opentelemetry.sdk.trace.data.SpanData;
import java.util.function.IntFunction;

/** A span that carries the resource of its agent, as if each agent had its own SDK. */
final class AgentSpan extends DelegatingSpanData {
    private final int agent;
    private final IntFunction<Resource> resources;

    /**
     * Wraps a span.
     *
     * @param agent the agent's index
     * @param resources returns an agent's resource; called on each export
     */
    AgentSpan(SpanData span, int agent, IntFunction<Resource> resources) {
        super(span);
        this.agent = agent;
        this.resources = resources;
    }

    @Override
    public Resource getResource() {
        return resources.apply(agent);
    }
}
