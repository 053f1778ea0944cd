package io.murmur.sim.scenario;

import io.murmur.config.Copy;
import io.murmur.config.text.Yaml;
import io.murmur.hierarchical.query.facts.Where;
import io.murmur.hierarchical.query.gather.question.Criteria;
import io.murmur.hierarchical.query.summary.Shape;
import io.murmur.protocol.choice.SelectionRequest;
import io.murmur.sim.facts.FactPlan;
import io.murmur.sim.format.Key;
import io.murmur.sim.format.Kind;
import io.murmur.sim.format.Property;
import io.murmur.sim.network.Latency;
import io.murmur.sim.network.Regions;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Binds a scenario file, with the defaults and checks that depend on other keys. */
final class ScenarioBinder extends KeyBinder<Scenario> {
    private static final Pattern SERVICE_NAME = Pattern.compile("[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?");

    private final List<List<Fault>> repetitions = new ArrayList<>();

    ScenarioBinder(YamlNode file, String name) {
        super(file, Copy.with(Scenario.DEFAULT, Scenario::name, name));
    }

    /** Returns the scenario, with one fault for each repetition. */
    Scenario scenario() {
        Scenario listed = read();
        return listed.withFaults(repetitions.stream().flatMap(List::stream).toList(), listed.roundsMax());
    }

    /** Returns the repetitions of each item under {@code faults}. */
    List<List<Fault>> repetitions() {
        return repetitions;
    }

    @Override
    Record defaults(Class<?> type) {
        return type == Network.class ? Network.LAN : (Record) Property.defaults(type, Rounds.at(0), Shape.PLAIN);
    }

    @Override
    protected List<String> keys(Record record) {
        return record instanceof Fault
                ? Stream.of(List.of(Kind.KEY), FaultSchedule.keys(record.getClass()), super.keys(record))
                        .flatMap(List::stream)
                        .distinct()
                        .toList()
                : super.keys(record);
    }

    @Override
    Object absent(Section section, Property property) {
        return switch (property.name()) {
            case "places" -> places();
            case "bootstrap" ->
                Bootstrap.defaultFor((Topology) top("topology"), (Integer) top("agents"), (Tuning) top("settings"));
            case "regions" -> Regions.one((Latency) earlier("network.latency"));
            case "share" -> hitsWholeRegions(section) ? 1.0 : super.absent(section, property);
            default -> super.absent(section, property);
        };
    }

    /** The share of a load is not one of agents. */
    private static boolean hitsWholeRegions(Section fault) {
        return fault.has("region") && !fault.has("count") && !(fault.defaults() instanceof Fault.Load);
    }

    /** Returns the number of initial agents plus those that join later. */
    private int places() {
        long places = (Integer) top("agents");
        top("faults"); // reads the repetitions
        for (Fault fault : repetitions.stream().flatMap(List::stream).toList()) {
            if (fault instanceof Fault.Join join) {
                require(join.share() == 0, "places, the maximum number of agents, because a join fault has a share");
                places += (long) join.perRound() * (join.to() - join.from());
            } else if (fault instanceof Fault.Replace replace) {
                places += replace.count();
            }
        }
        return (int) Math.min(places, Key.AGENTS_MAX);
    }

    @Override
    List<String> words(Property property) {
        if (property.component().isAnnotationPresent(SharedKeys.Region.class)) {
            Network network = (Network) top("network");
            return hasProblems() ? List.of() : network.regions().names();
        }
        if (property.component().getDeclaringRecord() == RegionLayout.Link.class && !property.isNumber()) {
            List<?> names = (List<?>) earlier("network.regions.names");
            return hasProblems() ? List.of() : RegionLayout.names((Integer) earlier("network.regions.count"), names);
        }
        return property.words();
    }

    @Override
    Object finish(Property property, Object value, Yaml node, String path) {
        switch (value) {
            case RegionLayout layout -> {
                require(
                        layout.names().isEmpty() || !mapping(node).fields().containsKey("count"),
                        "either count or names");
                return layout.regions((Latency) earlier("network.latency"));
            }
            case Operation operation -> {
                return Copy.with(
                        operation,
                        Operation::at,
                        operation.at().stream().sorted().toList());
            }
            case Fault fault -> {
                FaultSchedule schedule = fill(FaultSchedule.DEFAULT, mapping(node), path);
                repetitions.add(
                        hasProblems()
                                ? List.of()
                                : schedule.repeat(fault, mapping(node).fields().keySet()));
            }
            case RegionLayout.Link link -> link.check();
            case Workload workload ->
                require(
                        workload.ending() > 0 || workload.ttlMillis() == Workload.TTL_MILLIS,
                        "ending, the share of expiring values: ttlMillis has no effect without it");
            case String text -> {
                return operand(property.name(), text);
            }
            default -> {}
        }
        return value;
    }

    /** Checks the text of an operation's key. */
    private Object operand(String key, String text) {
        switch (key) {
            case "with" -> {
                return shape(text);
            }
            case "where" -> checkConditions(text);
            case "by" -> checkCriteria(text);
            case "service" ->
                require(
                        SERVICE_NAME.matcher(text).matches(),
                        "a service of lower-case letters, digits and hyphens" + found(text));
            default -> {}
        }
        return text;
    }

    /** Conditions may name only the tags that agents have. */
    private void checkConditions(String text) {
        List<Where> conditions;
        try {
            conditions = Where.parseAll(text);
        } catch (IllegalArgumentException _) {
            throw expected("where to be like tag0=7 or tag0!=7" + found(text));
        }
        List<String> tags =
                IntStream.range(0, facts().tags()).mapToObj(FactPlan::tagName).toList();
        String known = tags.isEmpty() ? "facts.tags is 0" : "they have " + String.join(", ", tags);
        for (Where condition : conditions) {
            require(tags.contains(condition.name()), "a tag that agents have, not " + condition.name() + ": " + known);
        }
    }

    private void checkCriteria(String text) {
        SelectionRequest request;
        try {
            request = Criteria.parse(text).request(1, false, "");
        } catch (IllegalArgumentException malformed) {
            throw expected("by to be like reading0:2:0..1000: " + malformed.getMessage());
        }
        List<String> readings = IntStream.range(0, facts().readings())
                .mapToObj(FactPlan::readingName)
                .toList();
        require(
                request.weights().isEmpty()
                        && request.preferences().stream()
                                .allMatch(each -> !each.relative() && readings.contains(each.name())),
                "by to have readings of facts.readings, each with a range, such as reading0:0..1000");
    }

    private FactPlan facts() {
        return (FactPlan) top("facts");
    }

    private static Shape shape(String text) {
        try {
            Shape shape = Shape.parse(text);
            if (!shape.equals(Shape.TEXT)) {
                return shape;
            }
        } catch (IllegalArgumentException _) {
            // reported below
        }
        throw expected("with to be plain, histogram, distinct, or top:K with a K of 1 to " + Shape.K_MAX + found(text));
    }
}
