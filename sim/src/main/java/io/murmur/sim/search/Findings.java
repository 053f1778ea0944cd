package io.murmur.sim.search;

import io.murmur.sim.audit.Limit;
import io.murmur.sim.check.Violation;
import io.murmur.sim.run.Result;
import java.util.List;
import java.util.regex.Pattern;

/** The rules that a run has violated, and the stated limits that it has met. */
public record Findings(List<Violation> violations, List<Limit> limits) {
    /** What differs between two failures of one kind: brackets with their contents, and words with digits. */
    private static final Pattern DETAILS = Pattern.compile("(?s)\\[.*]|\\{.*}|\\S*\\d\\S*");

    public static Findings of(Result result) {
        return new Findings(result.violations(), result.aftermath().limits());
    }

    /** Returns whether this run repeats the first failure of another, without violating a further rule or meeting a further limit. */
    public boolean failsLike(Findings original) {
        return violations.stream().map(Findings::kind).anyMatch(kind(original.violations.getFirst())::equals)
                && original.rules().containsAll(rules())
                && original.limits.containsAll(limits);
    }

    private List<String> rules() {
        return violations.stream().map(Violation::invariant).toList();
    }

    private static String kind(Violation violation) {
        return violation.invariant() + DETAILS.matcher(violation.what()).replaceAll("");
    }
}
