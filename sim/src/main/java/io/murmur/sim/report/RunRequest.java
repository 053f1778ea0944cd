package io.murmur.sim.report;

import io.murmur.sim.scenario.Scenario;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The runs that the user requested.
 *
 * @param scenario the scenario with its effective settings
 * @param text the scenario's source text, or null if there was none
 * @param given the command-line options that affect the outcome
 * @param runs the number of runs
 */
public record RunRequest(Scenario scenario, @Nullable String text, Map<String, String> given, int runs) {
    /** The prefix under which {@link #given} has each {@code --set}, the one option that is repeated. */
    public static final String SETTING = "set.";

    /** Returns the command that repeats the run with a seed. */
    public String command(long seed) {
        StringBuilder command = new StringBuilder(ReplayLine.sim() + " --seed " + seed);
        given.forEach((option, value) -> command.append(
                option.startsWith(SETTING)
                        ? " --set " + ReplayLine.quoted(option.substring(SETTING.length()) + "=" + value)
                        : " --" + option + " " + ReplayLine.quoted(value)));
        return command.toString();
    }
}
