package io.murmur.sidecar.cli.base;

import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Formats tags for display. */
public final class TagText {
    private TagText() {}

    /** Returns space-separated {@code name=value} pairs; empty if there are no tags. */
    public static String of(@Nullable Map<String, String> tags) {
        return tags == null
                ? ""
                : Display.line(tags.entrySet().stream()
                        .map(tag -> tag.getKey() + "=" + tag.getValue())
                        .collect(Collectors.joining(" ")));
    }
}
