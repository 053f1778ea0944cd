package io.murmur.sidecar.api.http;

import com.fasterxml.jackson.core.JsonLocation;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.exc.InputCoercionException;
import com.fasterxml.jackson.core.exc.StreamConstraintsException;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.exc.MismatchedInputException;
import com.fasterxml.jackson.databind.exc.UnrecognizedPropertyException;
import io.murmur.config.text.ControlCharacters;
import java.lang.reflect.RecordComponent;
import java.util.Collection;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Rewrites Jackson's errors for the author of a document: with a location, and without Java classes or parser features.
 */
final class JsonErrors {
    /** Jackson's name for a character, such as {@code ('}' (code 125))}. */
    private static final Pattern CHARACTER =
            Pattern.compile("\\(\\(?(?:'.' \\(|CTRL-CHAR, )code (\\d+)[^)]*\\)\\)", Pattern.DOTALL);

    /** The first clause about Jackson itself, and all that follows it. */
    private static final Pattern INTERNALS =
            Pattern.compile("\\s*[(:][^(:]*(`\\w|Feature|\\[Source).*", Pattern.DOTALL);

    private final String text;

    JsonErrors(String text) {
        this.text = text;
    }

    String describe(JsonProcessingException error) {
        List<JsonMappingException.Reference> path =
                error instanceof JsonMappingException mapping ? mapping.getPath() : List.of();
        JsonProcessingException cause = error.getCause() instanceof JsonProcessingException inner ? inner : error;
        return switch (cause) {
            case UnrecognizedPropertyException unknown ->
                pathOf(path.subList(0, path.size() - 1)) + " has the unknown field \"" + unknown.getPropertyName()
                        + "\"; allowed: " + fields(unknown.getReferringClass());
            case MismatchedInputException mismatch -> pathOf(path) + " must be " + expected(mismatch.getTargetType());
            case InputCoercionException _ -> pathOf(path) + " is out of range";
            case StreamConstraintsException _ -> pathOf(path) + " is too long or nested too deeply";
            case JsonMappingException _ -> pathOf(path) + " is not valid";
            default -> at(cause.getLocation(), syntax(cause.getOriginalMessage()));
        };
    }

    /**
     * Prefixes a message with its position. A one-line document may be one line of a file, so it gets no line number.
     */
    String at(@Nullable JsonLocation location, String message) {
        if (location == null) {
            return message;
        }
        String line = text.lines().skip(1).findAny().isPresent() ? "line " + location.getLineNr() + ", " : "";
        return line + "column " + location.getColumnNr() + ": " + message;
    }

    private static String syntax(String message) {
        if (message.startsWith("Unexpected end-of-input")) {
            return "unexpected end of the document";
        }
        String named = CHARACTER
                .matcher(message)
                .replaceFirst(
                        found -> Matcher.quoteReplacement(ControlCharacters.name(Integer.parseInt(found.group(1)))));
        String plain = INTERNALS.matcher(named).replaceFirst("");
        return Character.toLowerCase(plain.charAt(0)) + plain.substring(1);
    }

    private static String pathOf(List<JsonMappingException.Reference> path) {
        StringBuilder pathOf = new StringBuilder();
        for (JsonMappingException.Reference step : path) {
            if (step.getFieldName() == null) {
                pathOf.append('[').append(step.getIndex()).append(']');
            } else {
                pathOf.append(pathOf.isEmpty() ? "" : ".").append(step.getFieldName());
            }
        }
        return pathOf.isEmpty() ? "the document" : pathOf.toString();
    }

    private static String fields(Class<?> record) {
        return Stream.of(record.getRecordComponents())
                .map(RecordComponent::getName)
                .collect(Collectors.joining(", "));
    }

    private static String expected(@Nullable Class<?> type) {
        if (type == null) {
            return "of another type";
        }
        if (type.isArray() || Collection.class.isAssignableFrom(type)) {
            return "an array";
        }
        return switch (type.getSimpleName()) {
            case "String" -> "a string";
            case "Character" -> "valid Unicode, without unpaired surrogates";
            case "int", "Integer", "long", "Long" -> "a whole number";
            case "double", "Double" -> "a number";
            case "boolean", "Boolean" -> "true or false";
            default -> "an object";
        };
    }
}
