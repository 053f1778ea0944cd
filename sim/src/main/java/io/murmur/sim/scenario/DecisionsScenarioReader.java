package io.murmur.sim.scenario;

import io.murmur.config.Copy;
import io.murmur.sim.decide.CountersignPlan;
import io.murmur.sim.decide.DecisionsFault;
import io.murmur.sim.decide.DecisionsPlan;
import io.murmur.sim.decide.QuestionBatch;
import io.murmur.sim.decide.TimeSpan;
import io.murmur.sim.decide.TroubleKind;
import io.murmur.sim.format.Property;
import io.murmur.voting.agreement.Block;
import io.murmur.voting.chain.DecisionSettings;
import io.murmur.voting.epoch.Epoch;
import io.murmur.voting.factor.FactorRule;
import java.time.Duration;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads a voting scenario for whole agents: its questions, faults and troubles. */
public final class DecisionsScenarioReader extends KeyBinder<DecisionsFile> {
    /** The built-in scenarios. */
    public static final List<String> READY = List.of(
            "mixed-troubles",
            "mixed-troubles-in-a-tree",
            "all-voters-restart",
            "restored-voter",
            "long-absence",
            "new-voters",
            "cancel-in-a-partition",
            "former-voters",
            "clocks-ahead",
            "weight-factors",
            "behind-nat",
            "overload",
            "post-quantum",
            "flood",
            "forgotten-result");

    private static final List<String> OWN_KEYS =
            List.of("questions", "faults", "troubles", "observers", "countersign", "nat");
    private static final long UNTIL_NANOS = Duration.ofSeconds(10).toNanos();

    private final @Nullable Integer agents;

    private DecisionsScenarioReader(YamlNode file, @Nullable Integer agents) {
        super(file, Property.defaults(DecisionsFile.class));
        this.agents = agents;
    }

    /**
     * Reads the built-in scenario with this name, or else a file.
     *
     * @param agents overrides the scenario's number of initial voters, unless null
     * @return null if the scenario has none of this reader's keys, and so is for {@link VotingScenarioReader}
     */
    public static @Nullable DecisionsPlan read(String nameOrFile, @Nullable Integer agents) {
        ScenarioText found = VotingScenarioReader.find(nameOrFile);
        return parse(found.name(), found.text(), agents);
    }

    static @Nullable DecisionsPlan parse(String file, String text, @Nullable Integer agents) {
        YamlNode root = YamlNode.parse(file, text);
        if (OWN_KEYS.stream().noneMatch(root.keys()::contains)) {
            return null;
        }
        try {
            if (agents != null && (agents < 1 || agents > Epoch.VOTERS_MAX)) {
                throw new IllegalArgumentException(agents + " voters are not within 1 to " + Epoch.VOTERS_MAX);
            }
            return new DecisionsScenarioReader(root, agents).plan();
        } catch (IllegalArgumentException invalid) {
            throw new ScenarioException(file + ": invalid scenario: " + invalid.getMessage(), invalid);
        }
    }

    private DecisionsPlan plan() {
        DecisionsFile file = read();
        Set<TroubleKind> troubles = troubles(file.troubles());
        DecisionSettings usual = troubles.isEmpty() ? DecisionSettings.LOCAL : DecisionsPlan.SHORT_MEMORY;
        List<DecisionsFault> faults = IntStream.range(0, file.faults().size())
                .mapToObj(index -> fault(file.faults().get(index), "faults[" + index + "]"))
                .toList();
        requireReplacedForks(faults);
        return new DecisionsPlan(
                voters(),
                file.observers(),
                retention(file, usual),
                file.groupMax()
                        .map(groupMax -> Copy.with(Tuning.NONE, Tuning::groupMax, groupMax)
                                .hierarchy())
                        .orElse(null),
                file.nat(),
                file.questions().stream().flatMap(this::questions).toList(),
                faults,
                troubles,
                file.countersign()
                        .map(plan -> new CountersignPlan(indices(plan.silent()), indices(plan.forge())))
                        .orElse(null),
                file.seed());
    }

    private DecisionSettings retention(DecisionsFile file, DecisionSettings usual) {
        DecisionSettings real = DecisionSettings.LOCAL;
        int blocks = file.blocksKept().orElse(usual.blocksKept());
        if (blocks > real.blocksKept()) {
            throw error("blocksKept", "at most " + real.blocksKept());
        }
        if (file.resultsKept().orElse(0) > real.closedMax()) {
            throw error("resultsKept", "at most " + real.closedMax());
        }
        int results = Math.max(usual.closedMax(), blocks * Block.RESULTS_MAX);
        return usual.withRetention(blocks, file.resultsKept().orElse(results));
    }

    private int voters() {
        return agents == null ? (Integer) top("agents") : agents;
    }

    private List<String> names() {
        return IntStream.range(0, voters() + (Integer) top("observers"))
                .mapToObj(index -> DecisionsPlan.name(index, voters()))
                .toList();
    }

    @Override
    Object absent(Section section, Property property) {
        if (property.name().equals("observers")) {
            return section.has("troubles") ? DecisionsPlan.observersForTroubles(voters()) : 1;
        }
        return super.absent(section, property);
    }

    @Override
    List<String> words(Property property) {
        if (property.name().equals("troubles")) {
            return troubleWords();
        }
        boolean namesAgents = property.key().oneOrMore();
        return namesAgents && !hasProblems()
                ? Stream.concat(Stream.of("all", "voters", "observers"), names().stream())
                        .toList()
                : property.words();
    }

    /** Returns the valid arguments of {@link #troubles}. */
    public static List<String> troubleWords() {
        return Stream.concat(
                        Stream.of("all"), Arrays.stream(TroubleKind.values()).map(TroubleKind::word))
                .toList();
    }

    /** Returns the troubles that the given {@link #troubleWords} select. */
    public static Set<TroubleKind> troubles(List<String> words) {
        Set<TroubleKind> troubles = EnumSet.allOf(TroubleKind.class);
        troubles.removeIf(kind -> !words.contains("all") && !words.contains(kind.word()));
        return troubles;
    }

    private Stream<QuestionBatch> questions(DecisionsFile.Questions batch) {
        boolean isAccepted = batch.answers() == QuestionBatch.Answers.ACCEPT;
        long until = batch.until().orElse(isAccepted ? QuestionBatch.LONG_NANOS : UNTIL_NANOS);
        List<Integer> authors = batch.by().isEmpty() ? List.of(0) : indices(batch.by());
        return authors.stream()
                .map(author -> new QuestionBatch(
                        author,
                        batch.at(),
                        batch.count(),
                        batch.every(),
                        until,
                        batch.answers(),
                        batch.answerAfter(),
                        batch.cancelAfter().orElse(QuestionBatch.NEVER)));
    }

    private DecisionsFault fault(DecisionsFile.Item item, String path) {
        try {
            return fault(item);
        } catch (IllegalArgumentException invalid) {
            throw invalid(path, String.valueOf(invalid.getMessage()));
        }
    }

    private DecisionsFault fault(DecisionsFile.Item item) {
        return switch (item) {
            case DecisionsFile.Crash(long from, var to, var hit) ->
                new DecisionsFault.Crash(span(from, to), indices(hit));
            case DecisionsFile.Restore(long from, long to, var hit, long copy) ->
                new DecisionsFault.Restore(new TimeSpan(from, to), indices(hit), copy);
            case DecisionsFile.Partition(long from, long to, var hit) ->
                new DecisionsFault.Partition(new TimeSpan(from, to), indices(hit));
            case DecisionsFile.Loss(long from, var to, double share, long latency) ->
                new DecisionsFault.Loss(span(from, to), share, latency);
            case DecisionsFile.Load(long from, var to, var hit, double share) ->
                new DecisionsFault.Load(span(from, to), indices(hit), share);
            case DecisionsFile.Clock(long from, var to, var hit, long ahead, long behind) ->
                new DecisionsFault.Clock(span(from, to), indices(hit), ahead - behind);
            case DecisionsFile.Replace(long at, var hit, var factors) -> {
                require(!indices(hit).isEmpty(), "a replace that names an agent, but there are no observers");
                yield new DecisionsFault.Replace(
                        at, indices(hit), factors.isEmpty() ? FactorRule.NONE : FactorRule.parse(factors));
            }
            case DecisionsFile.Fork(long from, long to, var hit, long copy) ->
                new DecisionsFault.Fork(new TimeSpan(from, to), indices(hit), copy);
        };
    }

    private static TimeSpan span(long from, Optional<Long> to) {
        return new TimeSpan(from, to.orElse(Long.MAX_VALUE));
    }

    private List<Integer> indices(List<String> chosen) {
        List<String> names = names();
        return IntStream.range(0, names.size())
                .filter(index -> chosen.contains("all")
                        || chosen.contains(index < voters() ? "voters" : "observers")
                        || chosen.contains(names.get(index)))
                .boxed()
                .toList();
    }

    /** A fork of current voters means more than a third are Byzantine, which is outside the fault model. */
    private static void requireReplacedForks(List<DecisionsFault> faults) {
        for (DecisionsFault fault : faults) {
            if (fault instanceof DecisionsFault.Fork fork
                    && faults.stream().noneMatch(other -> replaces(other, fork))) {
                throw new IllegalArgumentException("a fork needs an earlier replace that names none of its agents");
            }
        }
    }

    private static boolean replaces(DecisionsFault fault, DecisionsFault.Fork fork) {
        return fault instanceof DecisionsFault.Replace replace
                && replace.atNanos() < fork.span().fromNanos()
                && replace.agents().stream().noneMatch(fork.agents()::contains);
    }
}
