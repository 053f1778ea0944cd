package io.murmur.sidecar.feature.trace;

import io.murmur.protocol.roster.Member;
import io.murmur.telemetry.recent.BufferedSpan;
import java.util.Collection;
import java.util.List;

/**
 * An agent's part of a trace, as the collecting agent has received it.
 *
 * @param aheadNanos how far its clock is ahead of the collector's
 */
record AgentSpans(long id, String name, SpanService.Response response, long aheadNanos) {

    /**
     * Compares the clocks by the times of the request and the response. One that could be equal is taken to be, because
     * an estimate is worse than synchronised clocks. Otherwise the response's delay counts as 0: unlike the request, it
     * has not waited for a session.
     */
    static AgentSpans of(Member agent, SpanService.Response response, long askedNanos, long answeredNanos) {
        long atLeast = response.sentNanos() - answeredNanos;
        long atMost = response.receivedNanos() - askedNanos;
        return new AgentSpans(agent.id(), agent.name(), response, atLeast <= 0 && atMost >= 0 ? 0 : atLeast);
    }

    /** Returns when the first span of some agents began, by the collector's clock. */
    static long startOf(Collection<AgentSpans> agents) {
        return agents.stream()
                .flatMapToLong(agent -> agent.spans().stream().mapToLong(span -> span.startNanos() - agent.aheadNanos))
                .min()
                .orElse(Long.MAX_VALUE);
    }

    boolean startedAfter(long nanos) {
        return response.startedNanos() - aheadNanos > nanos;
    }

    boolean mayHaveLostSpansAfter(long nanos) {
        return response.completeSinceNanos() - aheadNanos >= nanos;
    }

    List<BufferedSpan> spans() {
        return response.spans();
    }
}
