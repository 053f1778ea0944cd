package io.murmur.sidecar.feature.trace;

import io.murmur.config.text.Formats;
import io.murmur.schema.MurmurAttributes;
import io.murmur.sidecar.api.http.Encodings;
import io.murmur.sidecar.feature.trace.TraceCollector.Trace;
import io.murmur.sidecar.feature.trace.TraceDocuments.SpanRowDocument;
import io.murmur.sidecar.feature.trace.TraceDocuments.WaterfallDocument;
import io.opentelemetry.api.trace.SpanKind;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Lays a trace out in rows. If there are too many, it keeps the slowest path, then errors, then the upper levels. */
final class Waterfall {

    private static final long SKEW_SHOWN_NANOS = 1_000_000;

    private final Trace trace;
    private final List<SpanNode> roots;
    private final List<SpanNode> slowest = new ArrayList<>();
    private final Set<SpanNode> shown = new HashSet<>();
    /** By span, the number of its children that are shown. The roots have the key null. */
    private final Map<@Nullable SpanNode, Integer> shownChildren = new HashMap<>();

    private final Map<String, String> names;
    private final List<SpanRowDocument> rows = new ArrayList<>();
    private final long startNanos;
    /** The shown spans, and one row for the hidden children of each. */
    private int rowCount = 1;

    private Waterfall(Trace trace) {
        this.trace = trace;
        // an agent that joins later gets a recent entry with its context, but that is no delay of the write
        long firstNanos = AgentSpans.startOf(trace.agents());
        List<AgentSpans> present = trace.agents().stream()
                .filter(agent -> !agent.startedAfter(firstNanos))
                .toList();
        this.roots = withoutRepeated(SpanNode.roots(present.isEmpty() ? trace.agents() : present));
        this.startNanos = roots.getFirst().startNanos;
        this.names = trace.names();
    }

    /** A command that is forbidden over TCP repeats its request through the Unix socket. That is no failure. */
    private static List<SpanNode> withoutRepeated(List<SpanNode> roots) {
        Set<List<Object>> permitted = new HashSet<>();
        List<SpanNode> kept = new ArrayList<>();
        for (SpanNode root : roots.reversed()) {
            List<Object> request = List.of(root.agent.id(), SpanLabels.name(root.span));
            boolean forbidden = "status 403".equals(SpanLabels.refusal(root.span));
            if (!forbidden) {
                permitted.add(request);
            }
            if (!forbidden || !permitted.contains(request)) {
                kept.add(root);
            }
        }
        return kept.reversed();
    }

    /** The trace must have a span. The slowest path is shown even if it alone exceeds {@code rowsMax}. */
    static WaterfallDocument of(Trace trace, int rowsMax) {
        return new Waterfall(trace).layOut(rowsMax);
    }

    private WaterfallDocument layOut(int rowsMax) {
        slowest.addAll(slowestPath(Collections.max(roots, Comparator.comparingLong(Waterfall::delayNanos))));
        List<SpanNode> all = new ArrayList<>(roots);
        for (int i = 0; i < all.size(); i++) {
            all.addAll(all.get(i).children);
        }
        int limit = all.size() <= rowsMax ? Integer.MAX_VALUE : rowsMax;
        slowest.forEach(node -> show(node, Integer.MAX_VALUE));
        all.stream().filter(node -> SpanLabels.error(node.span) != null).forEach(node -> show(node, limit));
        all.forEach(node -> show(node, limit));
        addRows(roots, 0);
        long nanos = roots.stream().mapToLong(root -> root.lastNanos).max().orElseThrow() - startNanos;
        long agents = all.stream().map(node -> node.agent.id()).distinct().count();
        boolean partial = trace.gaps().stream().anyMatch(gap -> gap.kind().equals("partial"));
        String summary = Formats.count(all.size(), "span") + " at " + agents + (partial ? " of at least " : " of ")
                + Formats.count(Math.max(agents, trace.members()), "agent") + ", in " + time(nanos) + ".";
        return new WaterfallDocument(
                trace.id(),
                startNanos / 1_000_000,
                SpanLabels.millis(nanos),
                all.size(),
                summary,
                all.size() > 1 ? slowestStep() : null,
                trace.gaps(),
                rows);
    }

    /** Returns how long a span and its slowest path take. */
    private static long delayNanos(SpanNode root) {
        return slowestPath(root).stream().mapToLong(SpanNode::endNanos).max().orElseThrow() - root.startNanos;
    }

    private static List<SpanNode> slowestPath(SpanNode first) {
        return Stream.iterate(first, Objects::nonNull, Waterfall::slowestChild).toList();
    }

    private static @Nullable SpanNode slowestChild(SpanNode parent) {
        return parent.children.stream()
                .filter(child -> explainsDelay(child, parent))
                .max(Comparator.comparingLong(child -> child.lastNanos))
                .orElse(null);
    }

    /**
     * A query that succeeds only waits for its responders, which are below its sibling. Nobody waits for a replica that
     * applies a request after the response.
     */
    private static boolean explainsDelay(SpanNode node, SpanNode parent) {
        return switch (node.span.name()) {
            case "query" -> node.span.kind() != SpanKind.CLIENT || node.span.failed();
            case "apply" -> node.startNanos < parent.endNanos();
            default -> true;
        };
    }

    /** Shows a span and its ancestors, as far as they fit. Returns whether it is shown. */
    private boolean show(SpanNode node, int rowsMax) {
        if (shown.contains(node) || (node.parent != null && !show(node.parent, rowsMax))) {
            return shown.contains(node);
        }
        int siblings = (node.parent == null ? roots : node.parent.children).size();
        boolean last = shownChildren.getOrDefault(node.parent, 0) == siblings - 1;
        int more = (last ? 0 : 1) + (node.children.isEmpty() ? 0 : 1);
        if (more > 0 && rowCount + more > rowsMax) {
            return false;
        }
        rowCount += more;
        shownChildren.merge(node.parent, 1, Integer::sum);
        return shown.add(node);
    }

    private void addRows(List<SpanNode> siblings, int depth) {
        for (SpanNode node : siblings) {
            if (shown.contains(node)) {
                rows.add(row(node, depth));
                addRows(node.children, depth + 1);
            }
        }
        List<SpanNode> hidden = siblings.stream()
                .filter(node -> !shown.contains(node))
                .flatMap(SpanNode::subtree)
                .toList();
        if (!hidden.isEmpty()) {
            rows.add(fold(hidden, depth));
        }
    }

    private SpanRowDocument row(SpanNode node, int depth) {
        Map<String, String> attributes = new TreeMap<>();
        node.span.attributes().forEach((key, value) -> attributes.put(key, value.toString()));
        return new SpanRowDocument(
                depth,
                node.agent.name(),
                SpanLabels.name(node.span),
                SpanLabels.subject(node.span),
                SpanLabels.millis(node.startNanos - startNanos),
                SpanLabels.millis(node.nanos()),
                SpanLabels.error(node.span),
                note(node),
                slowest.contains(node),
                0,
                attributes);
    }

    private SpanRowDocument fold(List<SpanNode> hidden, int depth) {
        long first = hidden.getFirst().startNanos;
        long last = hidden.stream().mapToLong(SpanNode::endNanos).max().orElseThrow();
        long failed = hidden.stream()
                .filter(node -> SpanLabels.error(node.span) != null)
                .count();
        return new SpanRowDocument(
                depth,
                Formats.count(
                        hidden.stream().map(node -> node.agent.id()).distinct().count(), "agent"),
                Formats.count(hidden.size(), "more span"),
                null,
                SpanLabels.millis(first - startNanos),
                SpanLabels.millis(last - first),
                failed == 0 ? null : failed + " failed",
                null,
                false,
                hidden.size(),
                null);
    }

    private @Nullable String note(SpanNode node) {
        StringJoiner note = new StringJoiner(", ");
        Stream.ofNullable(SpanLabels.refusal(node.span)).forEach(note::add);
        Stream.ofNullable(SpanLabels.job(node.span)).forEach(note::add);
        AgentSpans above = node.parent == null ? null : node.parent.agent;
        String peer = node.span.text(MurmurAttributes.PEER_ID);
        if (peer != null
                && (above == null || !peer.equals(Encodings.hex(above.id())))
                && peer.matches("[0-9a-f]{16}")) {
            note.add((node.span.kind() == SpanKind.CLIENT ? "to " : "from ") + names.getOrDefault(peer, peer));
        }
        if (above == null || above.id() != node.agent.id()) {
            long group = node.agent.response().group();
            if (above != null && group != above.response().group()) {
                note.add("another group");
            }
            long ahead = node.agent.aheadNanos();
            if (Math.abs(ahead) >= SKEW_SHOWN_NANOS) {
                note.add("clock " + time(Math.abs(ahead)) + (ahead > 0 ? " ahead" : " behind"));
            }
        }
        return note.length() == 0 ? null : note.toString();
    }

    /** Names the longest stretch of the slowest path: the work of one span, or the way to the next. */
    private String slowestStep() {
        NavigableMap<Long, String> steps = new TreeMap<>();
        addSteps(slowest, steps);
        return "Slowest step: " + time(steps.lastKey()) + " "
                + steps.lastEntry().getValue() + ".";
    }

    private void addSteps(List<SpanNode> path, Map<Long, String> steps) {
        for (int i = 0; i < path.size(); i++) {
            SpanNode node = path.get(i);
            String subject = SpanLabels.subject(node.span);
            String work = "in " + SpanLabels.name(node.span) + (subject == null ? "" : " " + subject) + " at "
                    + node.agent.name();
            if (node.span.kind() == SpanKind.CLIENT && i + 1 == path.size()) {
                work += ", waiting for a response";
            }
            SpanNode next = i + 1 < path.size() ? path.get(i + 1) : node;
            String sender = next.span.kind() == SpanKind.CONSUMER
                    ? names.get(String.valueOf(next.span.text(MurmurAttributes.PEER_ID)))
                    : null;
            boolean remote = next.agent.id() != node.agent.id();
            String way = remote
                    ? "between " + Objects.requireNonNullElse(sender, node.agent.name()) + " and " + next.agent.name()
                    : "before " + SpanLabels.name(next.span) + " at " + node.agent.name();
            steps.put(next.startNanos - node.endNanos(), way);
            steps.put(node.ownNanos(), remote && node.span.kind() == SpanKind.CLIENT ? way : work);
            for (SpanNode child : node.children) {
                // the path follows the child that ends last, which may have waited for a longer one
                if (next != node && child != next && child.agent.id() == node.agent.id() && precedes(child, next)) {
                    addSteps(slowestPath(child), steps);
                }
            }
        }
    }

    /** Returns whether most of a span is over when another starts. */
    private static boolean precedes(SpanNode one, SpanNode other) {
        return one.startNanos + one.nanos() / 2 < other.startNanos;
    }

    private static String time(long nanos) {
        return String.format(Locale.ROOT, nanos < 100_000_000 ? "%.1f ms" : "%.0f ms", nanos / 1e6);
    }
}
