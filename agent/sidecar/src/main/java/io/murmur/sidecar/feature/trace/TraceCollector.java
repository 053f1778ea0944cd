package io.murmur.sidecar.feature.trace;

import io.murmur.hierarchical.query.gather.question.MemberFilter;
import io.murmur.hierarchical.query.gather.question.MemberQuery;
import io.murmur.hierarchical.query.gather.question.Page;
import io.murmur.hierarchical.query.gather.question.TraceQuery;
import io.murmur.protocol.roster.Member;
import io.murmur.protocol.wire.Bytes;
import io.murmur.schema.MurmurAttributes;
import io.murmur.sidecar.api.gather.CoverageDocuments.CoverageDocument;
import io.murmur.sidecar.api.gather.Covered;
import io.murmur.sidecar.api.gather.GatherRequest;
import io.murmur.sidecar.api.gather.MemberFinder;
import io.murmur.sidecar.api.gather.RecentGathers;
import io.murmur.sidecar.api.http.ApiException;
import io.murmur.sidecar.api.http.Encodings;
import io.murmur.sidecar.api.http.Problem;
import io.murmur.sidecar.api.http.ProblemKind;
import io.murmur.sidecar.feature.call.OpenCalls;
import io.murmur.sidecar.feature.trace.Gaps.Kind;
import io.murmur.sidecar.feature.trace.TraceDocuments.GapDocument;
import io.murmur.sidecar.host.node.Node;
import io.murmur.sidecar.trust.access.AccessRole;
import io.murmur.telemetry.recent.BufferedSpan;
import io.murmur.telemetry.trace.Caller;
import io.murmur.telemetry.trace.SpanSink;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Collects one trace. A gather finds the agents, and a call to each fetches its spans, which would not fit in the
 * gather's answer. In a small swarm it calls every member, so that it can name those that have nothing to give. Blocks.
 */
final class TraceCollector {

    /** The largest tree in which every member is called. */
    static final int SMALL_TREE = 128;

    /** More than the agents that a write's trace follows in a tree. */
    private static final int CALLS_MAX = 512;
    /** For the responses of all agents together. */
    private static final int BYTES_MAX = 4 << 20;
    /** Gossip needs this long, and a fetch would disturb the times that it is about to show. */
    private static final Duration PAUSE = Duration.ofMillis(300);

    private final Node node;
    private final OpenCalls calls;
    private final SpanService own;
    private final SpanService.Request request;
    private final Duration within;
    private final Gaps gaps = new Gaps();
    private final Map<Long, AgentSpans> received = new LinkedHashMap<>();
    private final Map<Long, Member> asked = new LinkedHashMap<>();
    /** The ids of all members, dead ones included. Empty unless the list is complete. */
    private Set<Long> listed = Set.of();

    private int members;
    /** The number of groups, if only the agents that have spans were asked. Otherwise 0. */
    private int groups;

    /**
     * @param members the live members of the swarm, as far as the groups that responded know
     * @param names of the agents that were asked, by id
     */
    record Trace(String id, List<AgentSpans> agents, int members, Map<String, String> names, List<GapDocument> gaps) {}

    TraceCollector(Node node, OpenCalls calls, SpanService own, String trace, AccessRole role, Duration within) {
        this.node = node;
        this.calls = calls;
        this.own = own;
        this.request = new SpanService.Request(trace, role, RecentGathers.groupOf(node), SpanService.BYTES_MAX);
        this.within = within;
    }

    /** @param settle whether to wait, for up to the timeout, until a write has spread */
    Trace collect(boolean settle, int smallTree) throws ApiException {
        long deadlineNanos = node.nowNanos() + within.toNanos();
        if (settle) {
            pause(PAUSE);
        }
        findAgents(settle, smallTree);
        ask(List.copyOf(asked.values()));
        while (settle && !unreached().isEmpty() && node.nowNanos() < deadlineNanos) {
            pause(PAUSE);
            ask(unreached().stream().map(AgentSpans::id).map(asked::get).toList());
        }
        addGuests();
        List<AgentSpans> withSpans = received.values().stream()
                .filter(agent -> !agent.spans().isEmpty())
                .toList();
        addGaps(withSpans);
        Map<String, String> names = new HashMap<>();
        withSpans.forEach(agent -> names.put(Encodings.hex(agent.id()), agent.name()));
        asked.forEach((id, member) -> names.put(Encodings.hex(id), member.name()));
        return new Trace(request.trace(), withSpans, members, names, gaps.documents());
    }

    /** Adds the spans that jobs have handed over. No agent can speak for one that was asked. */
    private void addGuests() {
        for (AgentSpans keeper : List.copyOf(received.values())) {
            for (AgentSpans guest : keeper.response().guests()) {
                if (!asked.containsKey(guest.id()) && !received.containsKey(guest.id())) {
                    long aheadNanos = keeper.aheadNanos() + guest.aheadNanos();
                    received.put(guest.id(), new AgentSpans(guest.id(), guest.name(), guest.response(), aheadNanos));
                    members++;
                }
            }
        }
    }

    private static void pause(Duration time) throws ApiException {
        try {
            Thread.sleep(time);
        } catch (InterruptedException e) {
            throw ApiException.interrupted();
        }
    }

    private void findAgents(boolean settle, int smallTree) throws ApiException {
        asked.put(node.self().id(), node.self());
        GatherRequest gather = new GatherRequest(false, within);
        boolean tree = RecentGathers.hasOtherGroups(node);
        Covered<Page<MemberQuery.Row>> page =
                gather.run(node, new MemberQuery(MemberFilter.ALL, 0, tree ? smallTree : CALLS_MAX));
        members = page.answer().live();
        if (tree && page.answer().more()) {
            pause(settle ? PAUSE.multipliedBy(3) : Duration.ZERO); // too many agents to ask twice
            findHolders(gather);
            return;
        }
        page.answer().rows().forEach(row -> add(row.member()));
        if (page.answer().more()) {
            int rest = page.answer().matching() - page.answer().rows().size();
            gaps.add("unasked", rest, rest + " agents were not asked: the limit is " + CALLS_MAX + ".");
        } else if (!page.coverage().partial()) {
            listed = page.answer().rows().stream().map(row -> row.member().id()).collect(Collectors.toSet());
        }
        addIfPartial(page.coverage());
    }

    private void findHolders(GatherRequest gather) throws ApiException {
        long high = HexFormat.fromHexDigitsToLong(request.trace(), 0, 16);
        long low = HexFormat.fromHexDigitsToLong(request.trace(), 16, 32);
        Covered<Page<Long>> holders = gather.run(node, new TraceQuery(high, low, CALLS_MAX));
        Map<Long, Member> found = new MemberFinder(node).byId(holders.answer().rows());
        found.values().forEach(this::add);
        groups = Math.max(1, holders.coverage().groups());
        int rest = holders.answer().matching() - found.size();
        if (rest > 0) {
            gaps.add("unasked", rest, rest + " more agents have spans, and were not asked.");
        }
        addIfPartial(holders.coverage());
    }

    private void add(Member member) {
        if (member.status().live()) {
            asked.putIfAbsent(member.id(), member);
        } else {
            gaps.add(Kind.DEAD, member.name());
        }
    }

    private void addIfPartial(CoverageDocument coverage) {
        if (coverage.partial()) {
            gaps.add(
                    "partial",
                    coverage.missingAgents(),
                    "The search for spans is partial: " + coverage.explanation() + ".");
        }
    }

    private void ask(List<Member> agents) {
        Bytes body = new SpanService.Request(request.trace(), request.role(), request.group(), BYTES_MAX / asked.size())
                .encode();
        Map<Member, CompletableFuture<Result>> results = new LinkedHashMap<>();
        agents.stream()
                .filter(agent -> agent.id() != node.self().id())
                .forEach(agent -> results.put(agent, call(agent, body)));
        results.forEach((agent, result) -> accept(agent, result.join()));
        SpanService.Response mine = own.read(request, true, 0);
        if (mine != null) {
            received.put(
                    node.self().id(),
                    new AgentSpans(node.self().id(), node.self().name(), mine, 0));
        }
    }

    /** @param gap null if the agent has responded */
    private record Result(Bytes body, @Nullable Kind gap, long askedNanos, long answeredNanos) {}

    private CompletableFuture<Result> call(Member agent, Bytes body) {
        long askedNanos = SpanSink.nowNanos();
        try {
            return calls.call(SpanService.NAME, agent, body, within)
                    .handle((response, failure) -> failure == null
                            ? new Result(response.body(), null, askedNanos, SpanSink.nowNanos())
                            : failed(OpenCalls.problem(failure)));
        } catch (ApiException e) {
            return CompletableFuture.completedFuture(failed(e.problem()));
        }
    }

    private static Result failed(Problem problem) {
        return new Result(Bytes.NONE, problem.is(ProblemKind.CALLEE_BUSY) ? Kind.BUSY : Kind.SILENT, 0, 0);
    }

    private void accept(Member agent, Result result) {
        SpanService.Response response = SpanService.Response.decode(result.body);
        if (response != null) {
            received.put(agent.id(), AgentSpans.of(agent, response, result.askedNanos, result.answeredNanos));
            return;
        }
        AgentSpans earlier = received.get(agent.id());
        if (earlier == null || earlier.spans().isEmpty()) {
            received.remove(agent.id());
            gaps.add(
                    Objects.requireNonNullElse(result.gap, result.body.length() == 0 ? Kind.OFF : Kind.INVALID),
                    agent.name());
        }
    }

    /** Returns the agents that have no span although the trace has a write for them. */
    private List<AgentSpans> unreached() {
        Set<Long> written = new HashSet<>();
        boolean everywhere = false;
        for (AgentSpans agent : received.values()) {
            for (BufferedSpan span : agent.spans()) {
                String scope = span.text(MurmurAttributes.ENTRY_SCOPE);
                everywhere |= isWrite(span) && scope == null;
                if (isWrite(span) && "group".equals(scope)) {
                    written.add(agent.response().group());
                }
            }
        }
        boolean all = everywhere;
        long startNanos = AgentSpans.startOf(received.values());
        return received.values().stream()
                .filter(agent -> !agent.mayHaveLostSpansAfter(startNanos))
                .filter(agent -> agent.spans().isEmpty()
                        && (all || written.contains(agent.response().group())))
                .toList();
    }

    private static boolean isWrite(BufferedSpan span) {
        return span.name().equals("create") && !span.failed();
    }

    /** Names the peers of spans that are no longer members, and have not handed their own over. */
    private void addDeparted(List<AgentSpans> withSpans) {
        withSpans.stream()
                .flatMap(agent -> agent.spans().stream())
                .map(span -> span.text(MurmurAttributes.PEER_ID))
                .filter(peer -> peer != null && peer.matches("[0-9a-f]{16}"))
                .map(HexFormat::fromHexDigitsToLong)
                .distinct()
                .filter(id -> !listed.isEmpty() && !listed.contains(id) && !received.containsKey(id))
                .forEach(id -> {
                    Member known = node.view().roster().find(id);
                    gaps.add(Kind.LEFT, known == null ? Encodings.hex(id) : known.name());
                });
    }

    private void addGaps(List<AgentSpans> withSpans) {
        long startNanos = AgentSpans.startOf(withSpans);
        List<AgentSpans> unreached = unreached();
        for (AgentSpans agent : received.values()) {
            if (agent.response().omitted() > 0) {
                gaps.add(Kind.TRUNCATED, agent.name());
            } else if (agent.startedAfter(startNanos)) {
                gaps.add(Kind.STARTED, agent.name());
            } else if (agent.mayHaveLostSpansAfter(startNanos)) {
                gaps.add(Kind.EVICTED, agent.name());
            } else if (unreached.contains(agent)) {
                gaps.add(Kind.UNREACHED, agent.name());
            }
        }
        addDeparted(withSpans);
        Map<Long, Long> writesByRequest = withSpans.stream()
                .flatMap(agent -> agent.spans().stream())
                .filter(TraceCollector::isWrite)
                .collect(Collectors.groupingBy(BufferedSpan::parent, Collectors.counting()));
        if (writesByRequest.containsValue((long) Caller.ENTRIES_MAX)) {
            gaps.add("entries", 0, "Only the first " + Caller.ENTRIES_MAX + " entries of a request are traced.");
        }
        long traced = withSpans.stream()
                .map(agent -> agent.response().group())
                .distinct()
                .count();
        if (traced < groups
                && withSpans.stream()
                        .flatMap(agent -> agent.spans().stream())
                        .anyMatch(span -> isWrite(span) || span.name().startsWith("gather"))) {
            gaps.add(
                    "sampled",
                    0,
                    traced + " of " + groups + " groups have spans: a trace follows only some groups of a large tree.");
        }
    }
}
