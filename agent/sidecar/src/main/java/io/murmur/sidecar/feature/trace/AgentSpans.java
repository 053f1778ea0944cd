package io.murmur.sidecar.feature.trace;

import io.murmur.protocol.roster.Member;
import io.murmur.telemetry.recent.BufferedSpan;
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

    List<BufferedSpan> spans() {
        return response.spans();
    }
}
