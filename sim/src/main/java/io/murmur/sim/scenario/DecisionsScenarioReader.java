package io.murmur.sim.scenario;

import io.murmur.hierarchical.tree.group.HierarchySettings;
import io.murmur.sim.decide.CountersignPlan;
import io.murmur.sim.decide.DecisionsFault;
import io.murmur.sim.decide.DecisionsPlan;
import io.murmur.sim.decide.QuestionBatch;
import io.murmur.sim.decide.TimeSpan;
import io.murmur.sim.decide.TroubleKind;
import io.murmur.voting.agreement.Block;
import io.murmur.voting.chain.DecisionSettings;
import io.murmur.voting.epoch.Epoch;
import io.murmur.voting.factor.FactorRule;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads a voting scenario for whole agents: its questions, faults and troubles. */
public final class DecisionsScenarioReader {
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
            "post-quantum",
            "flood",
            "forgotten-result");

    private static final List<String> OWN_KEYS = List.of("questions", "faults", "troubles", "observers", "countersign");
    private static final List<String> KINDS =
            List.of("crash", "restore", "partition", "loss", "clock", "replace", "fork");
    private static final Duration LONGEST = Duration.ofDays(7);
    private static final long EVERY_NANOS = Duration.ofMillis(100).toNanos();
    private static final long UNTIL_NANOS = Duration.ofSeconds(10).toNanos();
    private static final int OBSERVERS_MAX = 1_000;
    private static final int QUESTIONS_MAX = 100_000;
    private static final int GROUP_MAX = 128;

    private final int voters;
    private final List<String> names;

    private DecisionsScenarioReader(int voters, int observers) {
        this.voters = voters;
        this.names = IntStream.range(0, voters + observers)
                .mapToObj(index -> DecisionsPlan.name(index, voters))
                .toList();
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
        Section root = Section.of(YamlNode.parse(file, text));
        if (OWN_KEYS.stream().noneMatch(root::has)) {
            return null;
        }
        try {
            return plan(root, agents);
        } catch (IllegalArgumentException invalid) {
            throw new ScenarioException(file + ": invalid scenario: " + invalid.getMessage(), invalid);
        }
    }

    private static DecisionsPlan plan(Section root, @Nullable Integer agents) {
        int written = (int) root.whole("agents", DecisionsPlan.VOTERS_DEFAULT, 1, Epoch.VOTERS_MAX);
        int voters = agents == null ? written : agents;
        if (voters < 1 || voters > Epoch.VOTERS_MAX) {
            throw new IllegalArgumentException(voters + " voters are not within 1 to " + Epoch.VOTERS_MAX);
        }
        Set<TroubleKind> troubles = troubles(root.some("troubles", troubleWords()));
        int usual = troubles.isEmpty() ? 1 : DecisionsPlan.observersForTroubles(voters);
        int observers = (int) root.whole("observers", usual, 0, OBSERVERS_MAX);
        HierarchySettings tree = root.has("groupMax") ? new Tuning(0, 0, 0, 0, groupMax(root)).hierarchy() : null;
        DecisionSettings settings =
                retention(root, troubles.isEmpty() ? DecisionSettings.LOCAL : DecisionsPlan.SHORT_MEMORY);
        DecisionsScenarioReader reader = new DecisionsScenarioReader(voters, observers);
        List<QuestionBatch> questions =
                root.sections("questions").stream().flatMap(reader::questions).toList();
        List<DecisionsFault> faults =
                root.sections("faults").stream().map(reader::fault).toList();
        CountersignPlan countersign = root.has("countersign") ? reader.countersign(root.section("countersign")) : null;
        long seed = root.whole("seed", 1, Long.MIN_VALUE, Long.MAX_VALUE);
        root.end();
        requireReplacedForks(faults);
        return new DecisionsPlan(voters, observers, settings, tree, questions, faults, troubles, countersign, seed);
    }

    private static DecisionSettings retention(Section root, DecisionSettings usual) {
        DecisionSettings real = DecisionSettings.LOCAL;
        int blocks = (int) root.whole("blocksKept", usual.blocksKept(), 1, real.blocksKept());
        int results = Math.max(usual.closedMax(), blocks * Block.RESULTS_MAX);
        return usual.withRetention(blocks, (int) root.whole("resultsKept", results, 1, real.closedMax()));
    }

    private static int groupMax(Section root) {
        return (int) root.whole("groupMax", 0, 8, GROUP_MAX);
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

    private Stream<QuestionBatch> questions(Section section) {
        List<Integer> authors = section.has("by") ? agents(section, "by") : List.of(0);
        long at = section.nanos("at", 0, LONGEST);
        int count = (int) section.whole("count", 1, 1, QUESTIONS_MAX);
        long every = section.nanos("every", EVERY_NANOS, Duration.ofHours(1));
        String word = section.word("answers", "accept", List.of("accept", "split", "none"));
        QuestionBatch.Answers answers = QuestionBatch.Answers.valueOf(word.toUpperCase(Locale.ROOT));
        boolean isAccepted = answers == QuestionBatch.Answers.ACCEPT;
        long until = section.nanos("until", isAccepted ? QuestionBatch.LONG_NANOS : UNTIL_NANOS, LONGEST);
        long answerAfter = section.nanos("answerAfter", 0, LONGEST);
        long cancelAfter = section.nanos("cancelAfter", QuestionBatch.NEVER, LONGEST);
        section.end();
        return authors.stream()
                .map(author -> new QuestionBatch(author, at, count, every, until, answers, answerAfter, cancelAfter));
    }

    private CountersignPlan countersign(Section section) {
        CountersignPlan plan = new CountersignPlan(agents(section, "silent"), agents(section, "forge"));
        section.end();
        return plan;
    }

    private DecisionsFault fault(Section section) {
        if (!section.has("kind")) {
            throw section.place().expected("a kind: one of " + String.join(", ", KINDS));
        }
        DecisionsFault fault = switch (section.word("kind", "", KINDS)) {
            case "crash" -> new DecisionsFault.Crash(span(section), agents(section));
            case "restore" -> new DecisionsFault.Restore(ending(section), agents(section), copy(section));
            case "partition" -> new DecisionsFault.Partition(ending(section), agents(section));
            case "loss" ->
                new DecisionsFault.Loss(
                        span(section), section.share("share"), section.nanos("latency", 0, Duration.ofMinutes(1)));
            case "clock" ->
                new DecisionsFault.Clock(
                        span(section),
                        agents(section),
                        section.nanos("ahead", 0, LONGEST) - section.nanos("behind", 0, LONGEST));
            case "replace" ->
                new DecisionsFault.Replace(section.nanos("at", 0, LONGEST), agents(section), factors(section));
            default -> new DecisionsFault.Fork(ending(section), agents(section), copy(section));
        };
        section.end();
        return fault;
    }

    private static FactorRule factors(Section section) {
        List<String> terms = section.names("factors");
        return terms.isEmpty() ? FactorRule.NONE : FactorRule.parse(terms);
    }

    private static TimeSpan span(Section section) {
        return new TimeSpan(section.nanos("from", 0, LONGEST), section.nanos("to", Long.MAX_VALUE, LONGEST));
    }

    private static TimeSpan ending(Section section) {
        if (!section.has("to")) {
            throw section.place().expected("to: when the fault ends");
        }
        return span(section);
    }

    private static long copy(Section section) {
        long copy = section.nanos("copy", 0, LONGEST);
        if (copy > span(section).fromNanos()) {
            throw section.place().expected("a copy that is taken no later than from");
        }
        return copy;
    }

    private List<Integer> agents(Section section) {
        if (!section.has("agents")) {
            throw section.place().expected("agents: names such as v0 and o0, or voters, observers or all");
        }
        return agents(section, "agents");
    }

    private List<Integer> agents(Section section, String key) {
        List<String> words = new ArrayList<>(List.of("all", "voters", "observers"));
        words.addAll(names);
        List<String> chosen = section.some(key, words);
        return IntStream.range(0, names.size())
                .filter(index -> chosen.contains("all")
                        || chosen.contains(index < voters ? "voters" : "observers")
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
