package io.murmur.sidecar.feature.telemetry;

import com.fasterxml.jackson.databind.JsonMappingException;
import java.io.IOException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Describes the SDK's configuration errors without the values that they quote, which can be credentials. */
final class SdkErrors {
    private static final Pattern YAML_POSITION = Pattern.compile("line \\d+, column \\d+");
    /** What precedes a quoted value in the messages of the SDK, OkHttp and the JDK. It scans a word once. */
    private static final Pattern BEFORE_VALUE = Pattern.compile(": |=|\\n|(?<!\\S)\\S*(//|@)");

    private SdkErrors() {}

    static String describe(Throwable error) {
        Throwable cause = error.getCause();
        if (cause instanceof JsonMappingException mapping) {
            return "invalid value of "
                    + mapping.getPath().stream()
                            .map(step -> step.getFieldName() == null ? "" + step.getIndex() : step.getFieldName())
                            .collect(Collectors.joining("."));
        }
        String message = String.valueOf(error.getMessage());
        Matcher position = YAML_POSITION.matcher(message);
        if (position.find()) {
            return "invalid YAML at " + position.group();
        }
        String own = BEFORE_VALUE.split(message, 2)[0].strip();
        if (cause == null || cause instanceof IOException) {
            return own;
        }
        return own.matches("Unexpected configuration error|Unable to parse.*")
                ? describe(cause)
                : own + ": " + describe(cause);
    }
}
