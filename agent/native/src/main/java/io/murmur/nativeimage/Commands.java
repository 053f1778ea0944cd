package io.murmur.nativeimage;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;

/** The launcher's short help, and its errors for a first argument that is no command. The builder reads its list. */
final class Commands {
    private static final String SCRIPT = script();
    private static final List<String> NAMES = List.of(variable("commands", "'").split(" "));

    static final String HELP = variable("help", "\"")
            + "\n\n'murmur <command> --help' has the details. MURMUR_JAVA_OPTS sets the heap, with -Xmx.";

    private Commands() {}

    static boolean asksForHelp(String word) {
        return List.of("", "help", "-h", "--help").contains(word);
    }

    /** Returns why the executable cannot run a command. */
    static Optional<String> refusal(String word) {
        return Optional.ofNullable(
                switch (word) {
                    case "sim" -> "the native executable has no simulator; use a package with a JVM";
                    case "jdk" -> "the native executable has no JVM";
                    case "measure", "schema" -> "'" + word + "' is available only in a source checkout";
                    case "--version", "-V" -> null;
                    default -> NAMES.contains(word) ? null : "there is no command '" + word + "'; " + advice(word);
                });
    }

    /** The rules are those of the launcher's {@code similar.awk}. */
    private static String advice(String word) {
        String typed = word.substring(0, Math.min(40, word.length())).toLowerCase(Locale.ROOT);
        String advice = "'murmur --help' lists them";
        double limit = typed.length() > 5 ? 3 : 2;
        for (String name : NAMES) {
            double edits = typed.length() > 2 && name.startsWith(typed) ? 0.5 : Double.MAX_VALUE;
            edits = Math.min(edits, distance(typed, name));
            if (edits < limit) {
                limit = edits;
                advice = "did you mean '" + name + "'?";
            }
        }
        return advice;
    }

    /** Returns the number of letters to insert, delete, replace or swap. */
    private static int distance(String a, String b) {
        int[][] edits = new int[a.length() + 1][b.length() + 1];
        for (int i = 0; i <= a.length(); i++) {
            for (int j = 0; j <= b.length(); j++) {
                int best = i + j;
                if (i > 0 && j > 0) {
                    int replaced = edits[i - 1][j - 1] + (a.charAt(i - 1) == b.charAt(j - 1) ? 0 : 1);
                    best = Math.min(replaced, Math.min(edits[i - 1][j], edits[i][j - 1]) + 1);
                }
                if (i > 1 && j > 1 && a.charAt(i - 1) == b.charAt(j - 2) && a.charAt(i - 2) == b.charAt(j - 1)) {
                    best = Math.min(best, edits[i - 2][j - 2] + 1);
                }
                edits[i][j] = best;
            }
        }
        return edits[a.length()][b.length()];
    }

    private static String variable(String name, String quote) {
        int start = SCRIPT.indexOf(quote, SCRIPT.indexOf("\n" + name + "=")) + 1;
        return SCRIPT.substring(start, SCRIPT.indexOf(quote, start));
    }

    private static String script() {
        try (InputStream in = Objects.requireNonNull(Commands.class.getResourceAsStream("commands.sh"))) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
