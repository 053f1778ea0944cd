package io.murmur.sidecar.feature.trace;

import io.murmur.telemetry.recent.BufferedSpan;
import io.opentelemetry.api.trace.SpanKind;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A span in the tree of its trace, with its times by the collector's clock. */
final class SpanNode {

    /** Bounds recursion, whatever parents other agents claim. Deeper spans become roots. */
    private static final int DEPTH_MAX = 64;

    final BufferedSpan span;
    final AgentSpans agent;
    /** In the order of their starts. */
    final List<SpanNode> children = new ArrayList<>(0);

    @Nullable
    SpanNode parent;

    long startNanos;
    /** The latest end of this span and its descendants. */
    long lastNanos;

    private boolean placed;

    private SpanNode(BufferedSpan span, AgentSpans agent) {
        this.span = span;
        this.agent = agent;
        this.startNanos = span.startNanos() - agent.aheadNanos();
    }

    /** Returns the spans whose parents the trace lacks, such as those below an application's span. */
    static List<SpanNode> roots(List<AgentSpans> agents) {
        boolean onlyRoutine =
                agents.stream().flatMap(agent -> agent.spans().stream()).allMatch(SpanNode::isRoutine);
        List<SpanNode> all = agents.stream()
                .flatMap(agent -> agent.spans().stream()
                        .filter(span -> onlyRoutine || !isRoutine(span))
                        .map(span -> new SpanNode(span, agent)))
                .sorted(Comparator.comparingLong(node -> node.startNanos))
                .toList();
        Set<Long> ids = all.stream().map(node -> node.span.id()).collect(Collectors.toSet());
        Map<Long, Deque<SpanNode>> byParent = all.stream()
                .collect(Collectors.groupingBy(node -> node.span.parent(), Collectors.toCollection(ArrayDeque::new)));
        List<SpanNode> roots = new ArrayList<>();
        // the second pass finds what is too deep, or in a cycle
        Stream.concat(all.stream().filter(node -> !ids.contains(node.span.parent())), all.stream())
                .forEachOrdered(node -> {
                    if (!node.placed) {
                        roots.add(node);
                        node.place(byParent, 0);
                    }
                });
        roots.sort(Comparator.comparingLong(node -> node.startNanos));
        return roots;
    }

    /**
     * A step of a multicast repeats its {@code process} span, or follows it by up to a second in case a member lacks the
     * entry. Either would hide the hops.
     */
    static boolean isRoutine(BufferedSpan span) {
        return span.name().startsWith("multicast ") && !span.failed();
    }

    private void place(Map<Long, Deque<SpanNode>> byParent, int depth) {
        placed = true;
        lastNanos = endNanos();
        Deque<SpanNode> waiting = depth < DEPTH_MAX ? byParent.remove(span.id()) : null;
        while (waiting != null && !waiting.isEmpty()) {
            SpanNode child = waiting.remove();
            if (!child.placed) {
                child.follow(this);
                child.place(byParent, depth + 1);
                children.add(child);
                lastNanos = Math.max(lastNanos, child.lastNanos);
            }
        }
        children.sort(Comparator.comparingLong(node -> node.startNanos));
    }

    /** Moves this span as little as needed, so that no effect precedes its cause. Clocks are compared only roughly. */
    private void follow(SpanNode cause) {
        parent = cause;
        if (agent.id() == cause.agent.id()) { // one clock, so it moves with its parent
            startNanos = cause.startNanos + Math.max(0, span.startNanos() - cause.span.startNanos());
            return;
        }
        if (cause.span.kind() == SpanKind.CLIENT && !cause.span.failed() && !span.failed()) {
            startNanos = Math.min(startNanos, cause.endNanos() - nanos()); // the response ended the parent
        }
        boolean sentAtEnd = cause.span.kind() == SpanKind.PRODUCER || cause.span.kind() == SpanKind.CONSUMER;
        startNanos = Math.max(startNanos, sentAtEnd ? cause.endNanos() : cause.startNanos);
    }

    long nanos() {
        return span.endNanos() - span.startNanos();
    }

    long endNanos() {
        return startNanos + nanos();
    }

    /** Returns the time for which no child runs. */
    long ownNanos() {
        long own = 0;
        long covered = startNanos;
        for (SpanNode child : children) {
            own += Math.max(0, Math.min(child.startNanos, endNanos()) - covered);
            covered = Math.max(covered, child.endNanos());
        }
        return own + Math.max(0, endNanos() - covered);
    }

    /** Returns this span and its descendants. */
    Stream<SpanNode> subtree() {
        return Stream.concat(Stream.of(this), children.stream().flatMap(SpanNode::subtree));
    }
}
