package io.murmur.sim.report;

import io.murmur.sim.scenario.Scenario;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * What was asked for.
 *
 * @param scenario with all settings in effect
 * @param text of the scenario, as it was read; null if there was none
 * @param given the options that say what happens, as they were given
 * @param runs how many runs
 */
public record RunRequest(Scenario scenario, @Nullable String text, Map<String, String> given, int runs) {
    /** Returns the command that repeats the run with a seed. */
    public String command(long seed) {
        StringBuilder command = new StringBuilder(ReplayLine.sim() + " --seed " + seed);
        given.forEach((option, value) ->
                command.append(" --").append(option).append(' ').append(ReplayLine.quoted(value)));
        return command.toString();
    }
}
