package io.murmur.sidecar.cli;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The words behind a command, where they are of the usual kind: known options, each once, and operands.
 *
 * @param operands the words that belong to no option
 * @param options the options with their values; a flag has an empty one
 */
record UsualWords(List<String> operands, Map<String, String> options) {
    /**
     * Reads a command line. Returns null if anything in it is not of the usual kind. Picocli then says what is wrong, or knows
     * better.
     *
     * @param flags the options without a value
     * @param valued the options with a value
     */
    static @Nullable UsualWords of(String[] line, Set<String> flags, Set<String> valued) {
        List<String> operands = new ArrayList<>();
        Map<String, String> options = new HashMap<>();
        for (int i = 1; i < line.length; i++) {
            String word = line[i];
            int equals = word.indexOf('=');
            String name = word.startsWith("--") && equals > 0 ? word.substring(0, equals) : word;
            if (!word.startsWith("-")) {
                operands.add(word);
            } else if (flags.contains(word)) {
                if (options.put(word, "") != null) {
                    return null;
                }
            } else if (valued.contains(name) && (equals > 0 || i + 1 < line.length)) {
                String value = name.length() < word.length() ? word.substring(equals + 1) : line[++i];
                if (value.isEmpty() || value.startsWith("-") || options.put(name, value) != null) {
                    return null;
                }
            } else {
                return null;
            }
        }
        return new UsualWords(List.copyOf(operands), Map.copyOf(options));
    }

    boolean has(String option) {
        return options.containsKey(option);
    }

    /** Returns an option's value, or the standard if it is not there. */
    String get(String option, String standard) {
        return options.getOrDefault(option, standard);
    }
}
