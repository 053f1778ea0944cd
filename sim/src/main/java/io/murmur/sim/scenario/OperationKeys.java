package io.murmur.sim.scenario;

import io.murmur.hierarchical.query.aggregate.Definitions;
import io.murmur.hierarchical.query.facts.Where;
import io.murmur.hierarchical.query.gather.question.Criteria;
import io.murmur.hierarchical.query.gather.question.PagedQuery;
import io.murmur.hierarchical.query.rollup.RollupLevel;
import io.murmur.hierarchical.query.summary.Shape;
import io.murmur.protocol.choice.SelectionRequest;
import io.murmur.sim.facts.FactPlan;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** The keys under {@code facts} and {@code operations}, with one group for each kind of operation. */
final class OperationKeys {
    private static final int TAGS_MAX = 16;
    private static final int SERVICES_MAX = 1_000_000;
    private static final int KEY_NUMBER_MAX = 65_535;
    private static final int DEADLINE_MILLIS_MAX = 60_000;
    private static final Pattern SERVICE_NAME = Pattern.compile("[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?");

    static final KeyGroup<FactPlan> FACTS = KeyGroup.of(
            "facts",
            FactPlan.class,
            "What every agent publishes in its group, or to a flat swarm. In an elected tree, it is in place at the start.",
            "",
            Key.integer("tags", 0, 0, TAGS_MAX, "the number of tags per agent, named `tag0`, `tag1` and so on"),
            Key.integer(
                    "tagValues",
                    FactPlan.TAG_VALUES,
                    1,
                    SERVICES_MAX,
                    "each tag has a random value from 0 to one less than this"),
            Key.integer(
                    "services",
                    0,
                    0,
                    SERVICES_MAX,
                    "the number of services, named `service0` and so on; each agent runs one of them"),
            Key.flag("keys", false, "whether each agent publishes that it holds swarm key 1"),
            Key.of(
                            "readings",
                            KeyHelp.of(
                                    "no values",
                                    "0 to " + Definitions.MAX,
                                    "the number of values that each agent reports, named `reading0` and so on",
                                    "1"),
                            facts -> (int) facts.whole("readings", 0, 0, Definitions.MAX))
                    .omitting(0));

    static final Key<FactPlan> FACTS_KEY = Key.nested(FACTS, "");

    static final KeyGroup<Operation.Expected> EXPECTED = KeyGroup.of(
            "expect",
            Operation.Expected.class,
            "what the operation must achieve each time; 0 disables a limit",
            "",
            Key.flag("exact", false, "the answer is whole, and equals the simulator's own"),
            Key.integer("withinMillis", 0, "the limit on its simulated time, in ms"),
            Key.decimal("datagramsPerAgent", 0, 1_000, "the limit on its datagrams, divided by the number of agents"),
            Key.integer("goneWithinMillis", 0, "how long a watch may list an instance whose agent has crashed, in ms"),
            Key.integer("groupGoneWithinMillis", 0, "the same if the agent's whole group has crashed"));

    private static final Key<List<Integer>> AT = Key.of(
                    "at",
                    KeyHelp.ofChoice(
                            "0", "rounds", "the round before which the operation starts, or a list of such rounds"),
                    operation -> operation.wholes("at", 0, 0, ScenarioKeys.ROUNDS_MAX).stream()
                            .sorted()
                            .toList())
            .encodedBy((_, rounds) -> rounds.size() == 1 ? rounds.getFirst() : rounds);
    private static final Key<Integer> AGENT = Key.of(
                    "agent",
                    KeyHelp.ofChoice("a random one", "an index", "the agent that does it, counted from 0"),
                    operation -> (int) operation.whole("agent", Operation.RANDOM, 0, ScenarioKeys.AGENTS_MAX - 1))
            .omitting(Operation.RANDOM);
    private static final Key<Integer> DEADLINE = Key.integer(
            "deadlineMillis", 3_000, 1, DEADLINE_MILLIS_MAX, "when a gather settles for a partial answer, in ms");
    private static final Key<Operation.Expected> EXPECT = Key.nested(EXPECTED, "");

    /** The keys that several kinds have. They are documented once. */
    static final List<Key<?>> COMMON = List.of(AT, AGENT, DEADLINE, EXPECT);

    private static final Key<String> WHERE = Key.of(
                    "where",
                    KeyHelp.ofChoice("", "text", "conditions on tags, such as `tag0=7,tag1!=3`"),
                    OperationKeys::where)
            .omitting("");
    private static final Key<String> BY = Key.of(
                    "by",
                    KeyHelp.ofChoice(
                            "",
                            "text",
                            "readings with their weights and ranges, such as `reading0:2:0..1000,reading1:1000..0`"),
                    OperationKeys::by)
            .omitting("");
    private static final Key<String> SERVICE =
            Key.of("service", KeyHelp.ofChoice("service0", "a name", "the service's name"), OperationKeys::service);

    private static final Key<Integer> READING =
            Key.integer("reading", 0, 0, Definitions.MAX - 1, "which of the agents' readings, counted from 0");

    private static final Key<Shape> WITH = Key.of(
                    "with",
                    KeyHelp.ofChoice(
                            "plain",
                            "plain, top:K, histogram, distinct",
                            "what it has besides count, sum and extremes"),
                    OperationKeys::shape)
            .encodedBy((_, shape) -> shape.toString());

    static final List<KeyGroup<?>> KINDS = List.of(
            kind(
                    "members",
                    Operation.Members.class,
                    "lists live members, as `murmur members --where`",
                    "at: 20, expect: {exact: true}",
                    AT,
                    AGENT,
                    WHERE,
                    Key.integer("limit", 100, 1, PagedQuery.LIMIT_MAX, "the size of the page"),
                    DEADLINE,
                    EXPECT),
            kind(
                    "choose",
                    Operation.Choose.class,
                    "chooses agents for a task, as `murmur choose`",
                    "at: 21, count: 5",
                    AT,
                    AGENT,
                    WHERE,
                    BY,
                    Key.integer("count", 1, 1, SelectionRequest.COUNT_MAX, "the number of agents"),
                    DEADLINE,
                    EXPECT),
            kind(
                    "count",
                    Operation.Count.class,
                    "counts the holders of the workload's first write, as `murmur count --key`",
                    "at: [22, 32]",
                    AT,
                    AGENT,
                    DEADLINE,
                    EXPECT),
            kind(
                    "keys",
                    Operation.Keys.class,
                    "agents publish that they hold other swarm keys, as in a change of keys",
                    "at: 23, holds: [2, 1]",
                    AT,
                    Key.of(
                            "holds",
                            KeyHelp.ofChoice("1", "key numbers", "the numbers of the keys, primary first"),
                            operation -> operation.wholes("holds", 1, 0, KEY_NUMBER_MAX)),
                    Key.decimal("share", 1, 1, "the fraction of the running agents")),
            kind(
                    "tally",
                    Operation.Tally.class,
                    "counts live members by the keys that they hold, as `murmur keys`",
                    "at: 40",
                    AT,
                    AGENT,
                    DEADLINE,
                    EXPECT),
            kind(
                    "rotate",
                    Operation.Rotate.class,
                    "replaces the swarm's key, as `murmur keys rotate`; exact if all running agents then have only the new key, and none was cut off",
                    "at: 10",
                    AT,
                    AGENT,
                    EXPECT),
            kind(
                    "report",
                    Operation.Report.class,
                    "agents report new values, as `murmur report`",
                    "at: 30",
                    AT,
                    Key.decimal("share", 1, 1, "the fraction of the running agents")),
            kind(
                    "aggregate",
                    Operation.Aggregate.class,
                    "adds up a reading of all agents, as `murmur aggregate get`",
                    "at: 45, with: histogram",
                    AT,
                    AGENT,
                    READING,
                    WITH,
                    Key.flag("proof", false, "whether a proof must lead from a random agent's value to the top"),
                    DEADLINE,
                    EXPECT),
            kind(
                    "publish",
                    Operation.Publish.class,
                    "defines an aggregate with `--publish` unless it exists, and every live agent must come to hold the exact result",
                    "at: 31",
                    AT,
                    AGENT,
                    READING,
                    WITH,
                    EXPECT),
            kind(
                    "lookup",
                    Operation.Lookup.class,
                    "looks up the instances of a service",
                    "at: 20, service: web, watch: true",
                    AT,
                    AGENT,
                    SERVICE,
                    Key.flag("watch", false, "whether the agent keeps watching until the run ends"),
                    EXPECT),
            kind(
                    "register",
                    Operation.Register.class,
                    "an agent adds an instance of a service, and each watch of that service must come to list it",
                    "at: 25, service: web",
                    AT,
                    AGENT,
                    SERVICE,
                    EXPECT),
            kind(
                    "census",
                    Operation.Census.class,
                    "asks all initial agents, as `murmur propose --census`; its time counts from the last ballot",
                    "at: 5, silent: 0.1",
                    AT,
                    AGENT,
                    Key.share("silent", "the fraction of the roll that does not vote, rounded up"),
                    Key.integer("spreadMillis", 0, "the time over which the agents vote, in ms"),
                    Key.integer(
                            "openMillis",
                            600_000,
                            1,
                            Integer.MAX_VALUE,
                            "the time until the question's deadline, in ms"),
                    Key.flag("bls", false, "whether ballots have real signatures, which cost about 1 ms each"),
                    EXPECT),
            kind(
                    "rollup",
                    Operation.Rollup.class,
                    "adds up the datagrams that agents send, as `telemetry.rollup`, and compares the exported total with the truth",
                    "at: 10, by: unit",
                    AT,
                    Key.of(
                                    "by",
                                    KeyHelp.ofChoice("group", "group, unit", "whose leader exports"),
                                    operation -> operation
                                                    .word("by", "group", List.of("group", "unit"))
                                                    .equals("unit")
                                            ? RollupLevel.UNIT
                                            : RollupLevel.GROUP)
                            .encodedBy((_, by) -> by.name().toLowerCase(Locale.ROOT)),
                    Key.integer("every", 50, 1, ScenarioKeys.ROUNDS_MAX, "the rounds between an agent's exports"),
                    Key.integer("rounds", 100, 1, ScenarioKeys.ROUNDS_MAX, "the rounds over which agents count"),
                    EXPECT),
            kind(
                    "measure",
                    Operation.Measure.class,
                    "measures the entries, heap and traffic of the median agent and of the heaviest leader",
                    "at: 50",
                    AT,
                    Key.integer(
                            "rounds", 10, 1, ScenarioKeys.ROUNDS_MAX, "the rounds over which traffic is measured")));

    /** The key {@code operations} itself. */
    static final Key<List<Operation>> KEY = Key.of(
                    "operations",
                    KeyHelp.ofNested("", "What agents are asked to do. Each has a kind and a time.", "", COMMON, KINDS),
                    root -> root.sections("operations").stream()
                            .map(OperationKeys::operation)
                            .toList())
            .encodedBy((_, operations) -> operations.stream()
                    .map(operation -> KeyGroup.writeVariant(KINDS, operation))
                    .toList())
            .omitting(List.of());

    private OperationKeys() {}

    private static <R> KeyGroup<R> kind(String name, Class<R> type, String meaning, String example, Key<?>... keys) {
        return KeyGroup.of(name, type, meaning, "{kind: " + name + ", " + example + "}", keys);
    }

    private static Operation operation(Section section) {
        List<String> kinds = KeyGroup.names(KINDS);
        if (!section.has(KeyGroup.KIND)) {
            throw section.place().expected("a kind: one of " + String.join(", ", kinds));
        }
        return (Operation) KeyGroup.readVariant(KINDS, section.word(KeyGroup.KIND, "", kinds), section);
    }

    /** Reads conditions, which may name only the tags that agents have. */
    private static String where(Section operation) {
        String text = operation.text("where");
        List<String> tags = IntStream.range(0, operation.parent().get(FACTS_KEY).tags())
                .mapToObj(FactPlan::tagName)
                .toList();
        List<Where> conditions;
        try {
            conditions = text.isEmpty() ? List.of() : Where.parseAll(text);
        } catch (IllegalArgumentException malformed) {
            throw operation.place().expected("where to be like tag0=7 or tag0!=7, not \"" + text + "\"");
        }
        for (Where condition : conditions) {
            if (!tags.contains(condition.name())) {
                String known = tags.isEmpty() ? "facts.tags is 0" : "they have " + String.join(", ", tags);
                throw operation.place().expected("a tag that agents have, not " + condition.name() + ": " + known);
            }
        }
        return text;
    }

    private static String by(Section operation) {
        String text = operation.text("by");
        List<String> readings = IntStream.range(
                        0, operation.parent().get(FACTS_KEY).readings())
                .mapToObj(FactPlan::readingName)
                .toList();
        SelectionRequest request;
        try {
            request = Criteria.parse(text.isEmpty() ? null : text).request(1, false, "");
        } catch (IllegalArgumentException malformed) {
            throw operation.place().expected("by to be like reading0:2:0..1000: " + malformed.getMessage());
        }
        if (!request.weights().isEmpty()
                || request.preferences().stream()
                        .anyMatch(each -> each.relative() || !readings.contains(each.name()))) {
            throw operation
                    .place()
                    .expected("by to have readings of facts.readings, each with a range, such as reading0:0..1000");
        }
        return text;
    }

    private static Shape shape(Section operation) {
        String text = operation.has("with") ? operation.text("with") : Shape.PLAIN.toString();
        try {
            Shape shape = Shape.parse(text);
            if (!shape.equals(Shape.TEXT)) {
                return shape;
            }
        } catch (IllegalArgumentException _) {
            // reported below
        }
        throw operation
                .place()
                .expected("with to be plain, histogram, distinct, or top:K with a K of 1 to " + Shape.K_MAX + ", not \""
                        + text + "\"");
    }

    private static String service(Section operation) {
        String name = operation.has("service") ? operation.text("service") : "service0";
        if (!SERVICE_NAME.matcher(name).matches()) {
            throw operation
                    .place()
                    .expected("a service of lower-case letters, digits and hyphens, not \"" + name + "\"");
        }
        return name;
    }
}
