package io.murmur.sidecar.cli;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The arguments of a command line that is simple enough for the fast path: operands, and known options that each appear
 * once.
 *
 * @param operands the positional arguments
 * @param options the value of each option; empty for a flag
 */
record FastPathArguments(List<String> operands, Map<String, String> options) {
    /**
     * Parses the arguments after the command name. Returns null for anything unusual, which picocli then parses or
     * rejects.
     *
     * @param flags the options that take no value
     * @param valued the options that take a value
     */
    static @Nullable FastPathArguments of(String[] line, Set<String> flags, Set<String> valued) {
        List<String> operands = new ArrayList<>();
        Map<String, String> options = new HashMap<>();
        for (int i = 1; i < line.length; i++) {
            String argument = line[i];
            int equals = argument.indexOf('=');
            String name = argument.startsWith("--") && equals > 0 ? argument.substring(0, equals) : argument;
            if (!argument.startsWith("-")) {
                operands.add(argument);
            } else if (flags.contains(argument)) {
                if (options.put(argument, "") != null) {
                    return null;
                }
            } else if (valued.contains(name) && (equals > 0 || i + 1 < line.length)) {
                String value = name.length() < argument.length() ? argument.substring(equals + 1) : line[++i];
                if (value.isEmpty() || value.startsWith("-") || options.put(name, value) != null) {
                    return null;
                }
            } else {
                return null;
            }
        }
        return new FastPathArguments(List.copyOf(operands), Map.copyOf(options));
    }

    boolean has(String option) {
        return options.containsKey(option);
    }

    String get(String option, String fallback) {
        return options.getOrDefault(option, fallback);
    }
}
