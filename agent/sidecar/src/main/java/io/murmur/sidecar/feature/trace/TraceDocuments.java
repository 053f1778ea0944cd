package io.murmur.sidecar.feature.trace;

import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The JSON documents of traces. */
public final class TraceDocuments {
    private TraceDocuments() {}

    /**
     * The traces of which this agent keeps spans.
     *
     * @param traces the latest first
     */
    public record RecentTracesDocument(List<RecentTraceDocument> traces) {}

    /**
     * This agent's part of a trace.
     *
     * @param id 32 hexadecimal digits
     * @param name that of its longest outermost span; for a request, the method and the path
     * @param subject the key, service or writer of that span; absent if it has none
     * @param startMillis in Unix milliseconds
     * @param millis the time until its last span ended
     * @param spans the number of its spans
     * @param error why that span failed; absent if it did not
     */
    public record RecentTraceDocument(
            String id,
            String name,
            @Nullable String subject,
            long startMillis,
            double millis,
            int spans,
            @Nullable String error) {}

    /**
     * A trace, laid out for reading. Its times are corrected for the agents' clocks.
     *
     * @param id 32 hexadecimal digits
     * @param startMillis in Unix milliseconds
     * @param millis the time until its last span ended
     * @param spans the number of its spans, including folded ones
     * @param summary a sentence about its size and duration
     * @param slowest a sentence that names the longest step of the slowest path; absent for a single span
     * @param gaps what it lacks
     * @param rows each span is followed by its descendants
     */
    public record WaterfallDocument(
            String id,
            long startMillis,
            double millis,
            int spans,
            String summary,
            @Nullable String slowest,
            List<GapDocument> gaps,
            List<SpanRowDocument> rows) {}

    /**
     * A span, or several that are folded.
     *
     * @param depth 0 if the trace lacks its parent
     * @param agent the agent's name; the number of agents for folded spans
     * @param name the span's name; for a request, the method and the path
     * @param subject its key or service; absent if it has none
     * @param startMillis the time since the start of the trace
     * @param millis its duration
     * @param error why it failed; absent if it did not
     * @param note its status from 400 on, a team's job, its peer, another group or a skewed clock; absent if there is nothing to note
     * @param slowest whether it is on the slowest path
     * @param folded the number of spans that this row replaces; 0 for a span
     * @param attributes absent for folded spans
     */
    public record SpanRowDocument(
            int depth,
            String agent,
            String name,
            @Nullable String subject,
            double startMillis,
            double millis,
            @Nullable String error,
            @Nullable String note,
            boolean slowest,
            int folded,
            @Nullable Map<String, String> attributes) {}

    /**
     * Something that a trace lacks.
     *
     * @param kind {@code silent}, {@code dead}, {@code left}, {@code busy}, {@code off}, {@code invalid},
     *     {@code started}, {@code evicted}, {@code truncated}, {@code unreached}, {@code entries}, {@code sampled}, {@code unasked} or {@code partial}
     * @param agents how many agents it concerns; 0 if that is unknown
     * @param text a sentence that names some of them
     */
    public record GapDocument(String kind, int agents, String text) {}
}
