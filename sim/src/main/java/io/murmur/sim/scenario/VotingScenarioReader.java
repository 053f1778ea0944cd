package io.murmur.sim.scenario;

import io.murmur.sim.decide.BrokenRule;
import io.murmur.sim.decide.Liars;
import io.murmur.sim.decide.Lies;
import io.murmur.sim.decide.TimeSpan;
import io.murmur.sim.decide.UnstableNetwork;
import io.murmur.sim.decide.VotingPlan;
import io.murmur.voting.agreement.VoterSet;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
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

    private static final int AGENTS_DEFAULT = 10;
    private static final Duration LONGEST = Duration.ofMinutes(10);
    private static final Duration SLOWEST = Duration.ofMinutes(1);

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
        Section root = Section.of(YamlNode.parse(file, text));
        if (root.isEmpty()) {
            throw root.place().expected("at least one key, such as liars; the file is empty");
        }
        try {
            int written = (int) root.whole("agents", AGENTS_DEFAULT, 1, VoterSet.MAX);
            int voters = agents == null ? written : agents;
            List<Liars> liars = root.sections("liars").stream()
                    .map(section -> liars(section, voters))
                    .toList();
            UnstableNetwork network = network(root.section("network"));
            boolean canCrash = network.timelyNanos() >= VotingPlan.CRASHING_NANOS;
            double crashes = root.number("crashes", canCrash ? VotingPlan.CRASHES_DEFAULT : 0, 1);
            Set<BrokenRule> breaks = EnumSet.noneOf(BrokenRule.class);
            root.words("breaks", words(BrokenRule.values()))
                    .forEach(word -> breaks.add(BrokenRule.valueOf(constant(word))));
            long seed = root.whole("seed", 1, Long.MIN_VALUE, Long.MAX_VALUE);
            root.end();
            VotingPlan plan = new VotingPlan(voters, liars, network, crashes, breaks, seed);
            for (BrokenRule rule : breaks) {
                requireEffect(rule, plan);
            }
            return plan;
        } catch (IllegalArgumentException invalid) {
            throw new ScenarioException(file + ": invalid scenario: " + invalid.getMessage(), invalid);
        }
    }

    private static Liars liars(Section section, int voters) {
        List<String> kinds = words(Lies.values());
        if (!section.has("kind")) {
            throw section.place().expected("a kind: one of " + String.join(", ", kinds));
        }
        Lies lies = Lies.valueOf(constant(section.word("kind", "silent", kinds)));
        int count = count(section, voters);
        TimeSpan when = lies == Lies.EQUIVOCATE ? TimeSpan.ALWAYS : span(section);
        section.end();
        return new Liars(lies, count, when);
    }

    private static int count(Section section, int voters) {
        if (section.has("count") && section.has("share")) {
            throw section.place().expected("either count or share");
        }
        if (!section.has("share")) {
            return (int) section.whole("count", 1, 1, VoterSet.MAX);
        }
        int count = BigDecimal.valueOf(section.share("share"))
                .multiply(BigDecimal.valueOf(voters))
                .intValue();
        if (count == 0) {
            throw section.place().expected("a larger share: this one selects none of " + voters + " agents");
        }
        return count;
    }

    private static UnstableNetwork network(Section section) {
        UnstableNetwork usual = UnstableNetwork.DEFAULT;
        UnstableNetwork network = new UnstableNetwork(
                section.has("loss") ? (Double) section.share("loss") : usual.loss(),
                section.has("latency") ? (Long) section.nanos("latency", 0, SLOWEST) : usual.slowestNanos(),
                section.has("cut") ? cut(section.section("cut")) : usual.cut(),
                section.nanos("timely", usual.timelyNanos(), LONGEST));
        section.end();
        return network;
    }

    private static TimeSpan cut(Section section) {
        TimeSpan cut = span(section);
        section.end();
        return cut;
    }

    private static TimeSpan span(Section section) {
        long from = section.nanos("from", 0, LONGEST);
        return new TimeSpan(from, section.nanos("to", Long.MAX_VALUE, LONGEST));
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
            throw new IllegalArgumentException(word(rule) + " has no effect unless " + missing);
        }
    }

    private static List<String> words(Enum<?>[] constants) {
        return Arrays.stream(constants).map(VotingScenarioReader::word).toList();
    }

    private static String word(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    private static String constant(String word) {
        return word.toUpperCase(Locale.ROOT).replace('-', '_');
    }
}
