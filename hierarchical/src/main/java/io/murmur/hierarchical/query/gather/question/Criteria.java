package io.murmur.hierarchical.query.gather.question;

import io.murmur.hierarchical.query.facts.Readings;
import io.murmur.hierarchical.query.summary.Reading;
import io.murmur.protocol.choice.Criterion;
import io.murmur.protocol.choice.Preference;
import io.murmur.protocol.choice.SelectionRequest;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The criteria of a choice, as users write them: {@code load:3,disk,queue:2:low,heat:90..40}.
 *
 * @param weights those of the agent's load and latency
 * @param preferences those of reported numbers
 */
public record Criteria(SortedMap<Criterion, Integer> weights, List<Preference> preferences) {
    public static final String SYNTAX = "a criterion is load, latency or NAME[:WEIGHT][:high|:low|:WORST..BEST]";

    private static final Pattern COMMA = Pattern.compile("(?<!\\\\),");
    private static final Pattern TERM = Pattern.compile(
            "(?<name>.+?)(:(?<weight>\\d{1,9}))?(:(?<direction>high|low)|:(?<worst>[-+.\\deE]+?)\\.\\.(?<best>[-+.\\deE]+))?");

    /** Longer than any valid term, and short enough to match quickly. */
    private static final int TERM_CHARS_MAX = 200;

    /**
     * Parses comma-separated criteria; null is none.
     *
     * @throws IllegalArgumentException with a message for the user
     */
    public static Criteria parse(@Nullable String text) {
        SortedMap<Criterion, Integer> weights = new TreeMap<>();
        Map<String, Preference> preferences = new LinkedHashMap<>();
        for (String part : text == null ? new String[0] : COMMA.split(text, -1)) {
            Matcher term = TERM.matcher(part.strip().replace("\\,", ","));
            if (part.length() > TERM_CHARS_MAX || !term.matches()) {
                throw new IllegalArgumentException(SYNTAX);
            }
            String name = term.group("name");
            int weight = term.group("weight") == null ? 1 : Integer.parseInt(term.group("weight"));
            boolean builtIn =
                    name.matches("load|latency") && term.group("direction") == null && term.group("worst") == null;
            if (builtIn
                    ? weights.put(Criterion.valueOf(name.toUpperCase(Locale.ROOT)), weight) != null
                    : preferences.put(name, preference(name, weight, term)) != null) {
                throw new IllegalArgumentException(name + " is listed twice");
            }
        }
        return new Criteria(weights, List.copyOf(preferences.values()));
    }

    private static Preference preference(String name, int weight, Matcher term) {
        Readings.requireName(name);
        if (term.group("worst") == null) {
            return Preference.relative(name, weight, !"low".equals(term.group("direction")));
        }
        long worst = Reading.parse(term.group("worst")).value();
        long best = Reading.parse(term.group("best")).value();
        if (worst == best) {
            throw new IllegalArgumentException("the range of " + name + " needs two different numbers");
        }
        return new Preference(name, weight, worst, best, false);
    }

    /**
     * Returns a request with these criteria.
     *
     * @throws IllegalArgumentException if there are too many, or a weight is out of range
     */
    public SelectionRequest request(int count, boolean apart, String context) {
        return new SelectionRequest(count, weights, apart, context, preferences);
    }
}
