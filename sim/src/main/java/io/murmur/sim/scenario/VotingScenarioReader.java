package io.murmur.sim.scenario;

import static io.murmur.sim.format.Key.Unit.DURATION;
import static java.lang.annotation.RetentionPolicy.RUNTIME;

import io.murmur.config.Scalars;
import io.murmur.sim.decide.BrokenRule;
import io.murmur.sim.decide.Liars;
import io.murmur.sim.decide.Lies;
import io.murmur.sim.decide.TimeSpan;
import io.murmur.sim.decide.UnstableNetwork;
import io.murmur.sim.decide.VotingPlan;
import io.murmur.sim.format.Key;
import io.murmur.sim.format.Property;
import io.murmur.voting.agreement.VoterSet;
import java.lang.annotation.Retention;
import java.math.BigDecimal;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads a YAML scenario for the agreement alone, as strictly as {@link ScenarioReader}. */
public final class VotingScenarioReader {
    /** The built-in scenarios in which all invariants hold. */
    public static final List<String> READY =
            List.of("worst-bearable-liars", "all-kinds-of-liars", "silent-for-a-while", "a-third-lies");

    /** The built-in scenarios in which honest voters break a rule, and the checker reports a violation. */
    public static final List<String> BROKEN =
            List.of("forgotten-locks", "forgotten-votes", "low-quorum", "unchecked-signatures");

    /** A time since the start of the run. */
    @Key(unit = DURATION, max = 600)
    @Retention(RUNTIME)
    @interface Time {}

    /** The keys of a file. */
    record Document(
            @Key(byDefault = "10", min = 1, max = VoterSet.MAX)
            int agents,

            @Key List<Group> liars,
            @Key Links network,
            @Key Optional<Double> crashes,
            @Key(hyphens = true) List<BrokenRule> breaks,

            @Key(byDefault = "1", min = Long.MIN_VALUE, max = Long.MAX_VALUE)
            long seed) {}

    /** An item under {@code liars}. */
    record Group(
            @Key Optional<Lies> kind,
            @Key(min = 1, max = VoterSet.MAX) Optional<Integer> count,
            @Key Optional<Double> share,
            @Time Optional<Long> from,
            @Time Optional<Long> to) {}

    /** The keys under {@code network}. */
    record Links(
            @Key Optional<Double> loss,
            @Key(unit = DURATION, max = 60) Optional<Long> latency,
            @Key Optional<Cut> cut,
            @Time Optional<Long> timely) {
        UnstableNetwork network() {
            return new UnstableNetwork(
                    loss.orElse(null),
                    latency.orElse(null),
                    cut.map(Cut::span).orElse(null),
                    timely.orElse(UnstableNetwork.DEFAULT.timelyNanos()));
        }
    }

    /** The keys under {@code network.cut}. */
    record Cut(@Time long from, @Time Optional<Long> to) {
        TimeSpan span() {
            return new TimeSpan(from, to.orElse(Long.MAX_VALUE));
        }
    }

    private VotingScenarioReader() {}

    /**
     * Reads the built-in scenario with this name, or else a file.
     *
     * @param agents overrides the scenario's number of voters, unless null
     */
    public static VotingPlan read(String nameOrFile, @Nullable Integer agents) {
        ScenarioText found = find(nameOrFile);
        return parse(found.name(), found.text(), agents);
    }

    /** Finds a scenario of either kind for {@code murmur sim decide}. */
    static ScenarioText find(String nameOrFile) {
        List<String> ready = Stream.of(DecisionsScenarioReader.READY, READY, BROKEN)
                .flatMap(List::stream)
                .toList();
        return ScenarioText.find("/scenarios/decide/", nameOrFile, ready);
    }

    static VotingPlan parse(String file, String text, @Nullable Integer agents) {
        YamlNode root = YamlNode.parse(file, text);
        root.requireKeys("liars");
        KeyBinder<Document> binder = new KeyBinder<>(root, Property.defaults(Document.class));
        Document document = binder.read();
        try {
            int voters = agents == null ? document.agents() : agents;
            List<Liars> liars = IntStream.range(0, document.liars().size())
                    .mapToObj(
                            i -> liars(document.liars().get(i), voters, what -> binder.error("liars[" + i + "]", what)))
                    .toList();
            UnstableNetwork network = document.network().network();
            boolean canCrash = network.timelyNanos() >= VotingPlan.CRASHING_NANOS;
            double crashes = document.crashes().orElse(canCrash ? VotingPlan.CRASHES_DEFAULT : 0);
            Set<BrokenRule> breaks = EnumSet.noneOf(BrokenRule.class);
            breaks.addAll(document.breaks());
            VotingPlan plan = new VotingPlan(voters, liars, network, crashes, breaks, document.seed());
            for (BrokenRule rule : breaks) {
                requireEffect(rule, plan);
            }
            return plan;
        } catch (IllegalArgumentException invalid) {
            throw new ScenarioException(file + ": invalid scenario: " + invalid.getMessage(), invalid);
        }
    }

    private static Liars liars(Group group, int voters, Function<String, ScenarioException> expected) {
        String kinds = Stream.of(Lies.values()).map(Scalars::name).collect(Collectors.joining(", "));
        Lies lies = group.kind().orElseThrow(() -> expected.apply("a kind: one of " + kinds));
        if (group.count().isPresent() && group.share().isPresent()) {
            throw expected.apply("either count or share");
        }
        if (lies == Lies.EQUIVOCATE && (group.from().isPresent() || group.to().isPresent())) {
            throw expected.apply("neither from nor to: voters equivocate throughout the run");
        }
        int count = group.share()
                .map(share -> BigDecimal.valueOf(share)
                        .multiply(BigDecimal.valueOf(voters))
                        .intValue())
                .orElse(group.count().orElse(1));
        if (count == 0) {
            throw expected.apply("a larger share: this one selects none of " + voters + " agents");
        }
        return new Liars(
                lies, count, new TimeSpan(group.from().orElse(0L), group.to().orElse(Long.MAX_VALUE)));
    }

    /**
     * Rejects a broken rule that the scenario cannot exercise. Such a run would suggest that the rule is unnecessary.
     */
    private static void requireEffect(BrokenRule rule, VotingPlan plan) {
        String missing = switch (rule) {
            case FORGETS_LOCK, FORGETS_VOTES -> plan.crashes() > 0 ? "" : "a voter crashes";
            case LOW_QUORUM -> plan.voters() > 1 ? "" : "there is a second voter";
            case SKIPS_SIGNATURES ->
                plan.groups().stream().anyMatch(group -> group.lies() == Lies.FORGE) ? "" : "a Byzantine voter forges";
        };
        if (!missing.isEmpty()) {
            throw new IllegalArgumentException(Scalars.name(rule) + " has no effect unless " + missing);
        }
    }
}
