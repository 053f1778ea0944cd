package io.murmur.config.text;

import io.murmur.config.text.Yaml.Mark;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Finds characters that are invisible or resemble a space, but are not whitespace in YAML. They come from text pasted
 * from web pages, and cause errors on lines that appear correct.
 */
public final class LookalikeSpaces {
    /** Matches a line up to the first such character before any comment. */
    private static final Pattern FIRST = Pattern.compile("[^#]*?([\\p{Zs}\\u200B\\u2060\\uFEFF&&[^ ]])");

    private LookalikeSpaces() {}

    /** Returns the problems, preceded by one for the first such character that may have caused them. */
    public static List<ConfigProblem> explain(String file, String document, List<ConfigProblem> problems) {
        int lastLine = problems.stream()
                .map(ConfigProblem::at)
                .filter(at -> at.file().equals(file))
                .mapToInt(Mark::line)
                .max()
                .orElse(0);
        // A syntax error is reported where its token starts, which may be lines before the cause.
        boolean malformed =
                problems.stream().anyMatch(problem -> problem.message().startsWith("not YAML"));
        List<String> lines =
                document.lines().limit(malformed ? Long.MAX_VALUE : lastLine).toList();
        List<ConfigProblem> explained = new ArrayList<>(problems);
        for (int i = 0; i < lines.size(); i++) {
            Matcher found = FIRST.matcher(lines.get(i));
            if (found.lookingAt()) {
                String character = ControlCharacters.name(found.group(1).charAt(0));
                Mark at = new Mark(file, i + 1, found.end());
                if (lines.get(i).substring(0, found.start(1)).stripTrailing().endsWith(":")) {
                    // It has joined a key to its value, so the other problems of its line only mislead.
                    explained.removeIf(problem ->
                            problem.at().file().equals(file) && problem.at().line() == at.line());
                }
                explained.addFirst(new ConfigProblem(
                        at, "", character + " is not a space in YAML: replace it with an ordinary space"));
                break;
            }
        }
        return explained;
    }
}
