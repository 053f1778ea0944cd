package io.murmur.sidecar.feature.trace;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.protocol.roster.Address;
import io.murmur.protocol.roster.Member;
import io.murmur.protocol.roster.Status;
import io.murmur.protocol.roster.Zone;
import io.murmur.schema.MurmurAttributes;
import io.murmur.sidecar.cli.base.Output;
import io.murmur.sidecar.cli.base.WaterfallText;
import io.murmur.sidecar.feature.trace.TraceDocuments.SpanRowDocument;
import io.murmur.sidecar.feature.trace.TraceDocuments.WaterfallDocument;
import io.murmur.telemetry.recent.BufferedSpan;
import io.opentelemetry.api.trace.SpanKind;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.IntStream;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.constraints.LongRange;

class WaterfallProperties {

    private static final long MILLI = 1_000_000;
    private static final long EPOCH = 1_800_000_000_000L * MILLI;

    private final Map<Integer, List<BufferedSpan>> spans = new TreeMap<>();

    private void add(int agent, long id, long parent, String name, SpanKind kind, long startMillis, long millis) {
        long start = EPOCH + startMillis * MILLI;
        spans.computeIfAbsent(agent, _ -> new ArrayList<>())
                .add(new BufferedSpan(
                        id, parent, name, kind, start, start + millis * MILLI, false, Map.of(), List.of()));
    }

    private WaterfallDocument layOut(int rows) {
        List<AgentSpans> agents = new ArrayList<>();
        spans.forEach((agent, own) -> agents.add(new AgentSpans(agent, "a" + agent, response(0, 0, own), 0)));
        spans.clear();
        return Waterfall.of(new TraceCollector.Trace("1".repeat(32), agents, agents.size(), Map.of(), List.of()), rows);
    }

    private static SpanService.Response response(long receivedNanos, long sentNanos, List<BufferedSpan> own) {
        return new SpanService.Response(receivedNanos, sentNanos, 0, 0, 0, 0, Map.of(), own, List.of());
    }

    /** The parents are arbitrary, as a lying agent's may be: missing, repeated, in cycles and in long chains. */
    @Property
    void everySpanIsShownOrFoldedAndNoneStartsBeforeItsParent(
            @ForAll long seed,
            @ForAll @IntRange(min = 1, max = 300) int count,
            @ForAll @IntRange(min = 1, max = 40) int rowsMax) {
        Random random = new Random(seed);
        int reach = 1 + random.nextInt(count);
        for (int id = 1; id <= count; id++) {
            long parent =
                    random.nextInt(200) == 0 ? random.nextInt(count + 2) : id - 1 - random.nextInt(Math.min(id, reach));
            long own = random.nextInt(200) == 0 ? 1 : id;
            add(
                    random.nextInt(5),
                    own,
                    parent,
                    "s",
                    List.of(SpanKind.values()).get(random.nextInt(5)),
                    random.nextInt(10_000),
                    random.nextInt(50));
        }

        WaterfallDocument trace = layOut(rowsMax);

        List<SpanRowDocument> rows = trace.rows();
        assertEquals(
                count, rows.stream().mapToInt(row -> Math.max(1, row.folded())).sum());
        long path = rows.stream().filter(SpanRowDocument::slowest).count();
        assertTrue(rows.size() <= Math.max(rowsMax, 2 * path), () -> rows.size() + " rows");
        assertTrue(count > rowsMax || rows.size() == count, "a trace that fits is not folded");
        boolean oneRoot = rows.stream().filter(row -> row.depth() == 0).count() == 1;
        assertTrue(!oneRoot
                || rows.stream().anyMatch(row -> row.slowest() && row.startMillis() + row.millis() == trace.millis()));
        Map<Integer, Double> starts = new HashMap<>(Map.of(-1, 0.));
        for (SpanRowDocument row : rows) {
            assertTrue(row.startMillis() >= Objects.requireNonNull(starts.get(row.depth() - 1)), row::toString);
            starts.put(row.depth(), row.startMillis());
        }
    }

    @Property
    void aCallsServerLiesWithinItsClientWhateverItsClock(@ForAll @LongRange(min = -5_000, max = 5_000) long skew) {
        add(1, 1, 0, "call", SpanKind.CLIENT, 0, 700);
        add(2, 2, 1, "call", SpanKind.SERVER, 300 + skew, 100);

        WaterfallDocument trace = layOut(24);

        assertEquals(700, trace.millis());
        assertEquals("Slowest step: 600 ms between a1 and a2.", trace.slowest());
    }

    @Property
    void aClockIsCorrectedToWithinTheResponsesDelay(
            @ForAll @LongRange(min = -5_000, max = 5_000) long skew,
            @ForAll @LongRange(max = 300) long there,
            @ForAll @LongRange(max = 300) long back) {
        Member agent = new Member(1, new Address(0, 1, 7946), 0, Status.ALIVE, "ada", Zone.NONE);

        long ahead = AgentSpans.of(agent, response(there + skew, there + 50 + skew, List.of()), 0, there + 50 + back)
                .aheadNanos();

        assertTrue(skew == 0 ? ahead == 0 : Math.abs(ahead - skew) <= Math.max(there, back), () -> "" + ahead);
    }

    @Example
    void aLargeWriteIsFoldedAroundItsLastAgent() {
        add(0, 1, 0, "create", SpanKind.PRODUCER, 0, 1);
        IntStream.range(2, 200).forEach(id -> add(id, id, 1, "process", SpanKind.CONSUMER, 2, 1));
        add(200, 200, 199, "process", SpanKind.CONSUMER, 403, 1);
        add(0, 201, 1, "multicast announced", SpanKind.INTERNAL, 900, 1);

        StringWriter text = new StringWriter();
        WaterfallText.print(layOut(5), new PrintWriter(text));

        assertEquals("""
                AGENT          SPAN            START ms  TOOK ms
                a0             create               0.0      1.0  █
                ├─ a2          process              2.0      1.0  ░
                ├─ a199        process              2.0      1.0  █
                │  └─ a200     process            403.0      1.0                     █
                └─ 196 agents  196 more spans       2.0      1.0  ░
                200 spans at 200 of 200 agents, in 404 ms. Slowest step: 400 ms between a199 and a200.
                For all spans: murmur trace 11111111111111111111111111111111 --all
                """, text.toString());
    }

    @Example
    void theSlowestPathIsThatOfTheLongestRequestUntilItsResponse() {
        add(0, 1, 0, "PUT", SpanKind.SERVER, 0, 30);
        add(1, 2, 1, "replicate", SpanKind.INTERNAL, 2, 25);
        add(2, 3, 1, "apply", SpanKind.INTERNAL, 230, 1);
        add(0, 4, 0, "GET", SpanKind.SERVER, 300, 2);

        assertEquals("Slowest step: 25.0 ms in replicate at a1.", layOut(24).slowest());
    }

    @Example
    void aReplicaThatAppliesLateDoesNotMakeItsRequestTheSlowest() {
        add(0, 1, 0, "POST", SpanKind.SERVER, 0, 90);
        add(0, 2, 0, "PUT", SpanKind.SERVER, 100, 10);
        add(2, 3, 2, "apply", SpanKind.INTERNAL, 330, 1);

        assertEquals("Slowest step: 90.0 ms in POST at a0.", layOut(24).slowest());
    }

    @Example
    void theSlowestStepNeedNotEndLast() {
        add(0, 1, 0, "POST", SpanKind.SERVER, 0, 1_030);
        add(0, 2, 1, "keys add", SpanKind.INTERNAL, 1, 1_021);
        add(0, 3, 1, "gather", SpanKind.INTERNAL, 1_020, 4);

        assertEquals("Slowest step: 1021 ms in keys add at a0.", layOut(24).slowest());
    }

    @Example
    void aForbiddenRequestIsShownUnlessItWasRepeatedWithPermission() {
        Map<String, Object> forbidden = Map.of(MurmurAttributes.HTTP_RESPONSE_STATUS_CODE.getKey(), 403L);
        add(0, 1, 0, "POST", SpanKind.SERVER, 5, 1);
        for (String name : List.of("POST", "DELETE")) {
            Objects.requireNonNull(spans.get(0))
                    .add(new BufferedSpan(
                            name.length(), 0, name, SpanKind.SERVER, EPOCH, EPOCH + 1, false, forbidden, List.of()));
        }

        assertEquals(
                List.of("DELETE status 403", "POST null"),
                layOut(24).rows().stream()
                        .map(row -> row.name() + " " + row.note())
                        .toList());
    }

    @Example
    void textFromAnotherAgentStaysOnItsLine() {
        add(0, 1, 0, "create", SpanKind.PRODUCER, 0, 1);
        add(1, 2, 1, "a\n\033[2J\u202e" + "x".repeat(60_000), SpanKind.CONSUMER, 1, 9);

        StringWriter text = new StringWriter();
        WaterfallText.print(layOut(24), Output.to(new PrintWriter(text)));

        assertEquals(5, text.toString().lines().count(), text::toString);
        assertTrue(text.toString().lines().allMatch(line -> line.matches("[^\\p{Cc}\\p{Cf}]{1,250}")), text::toString);
    }
}
