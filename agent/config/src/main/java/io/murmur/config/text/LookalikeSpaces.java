package io.murmur.config.text;

import io.murmur.config.text.Yaml.Mark;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Finds characters that look like a space or like nothing, but are letters to YAML. They come with text that is pasted from a
 * web page, and cause errors on lines that look correct.
 */
public final class LookalikeSpaces {
    /** Matches a line up to the first such character before any comment. */
    private static final Pattern FIRST = Pattern.compile("[^#]*?([\\p{Zs}\\u200B\\u2060\\uFEFF&&[^ ]])");

    private LookalikeSpaces() {}

    /** Returns the problems of a document, preceded by the first such character that may have caused one of them. */
    public static List<ConfigProblem> explain(String file, String document, List<ConfigProblem> problems) {
        int lastLine = problems.stream()
                .map(ConfigProblem::at)
                .filter(at -> at.file().equals(file))
                .mapToInt(Mark::line)
                .max()
                .orElse(0);
        List<String> lines = document.lines().limit(lastLine).toList();
        List<ConfigProblem> explained = new ArrayList<>(problems);
        for (int i = 0; i < lines.size(); i++) {
            Matcher found = FIRST.matcher(lines.get(i));
            if (found.lookingAt()) {
                String character = ControlCharacters.name(found.group(1).charAt(0));
                Mark at = new Mark(file, i + 1, found.end());
                explained.addFirst(new ConfigProblem(at, "", character + " is not a space in YAML: type a plain one"));
                break;
            }
        }
        return explained;
    }
}
