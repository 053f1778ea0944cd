package io.murmur.sidecar.cli.base;

import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Tags on the command line. */
public final class TagText {
    private TagText() {}

    /** Returns tags for people; empty if there are none. */
    public static String of(@Nullable Map<String, String> tags) {
        return tags == null
                ? ""
                : Shown.line(tags.entrySet().stream()
                        .map(tag -> tag.getKey() + "=" + tag.getValue())
                        .collect(Collectors.joining(" ")));
    }

    /** Returns the conditions of a question as parameters, each with an ampersand before it. */
    public static String parameters(List<String> where) {
        return where.stream()
                .map(condition -> "&where=" + Client.escaped(condition))
                .collect(Collectors.joining());
    }
}
