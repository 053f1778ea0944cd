package io.murmur.schema.check;

import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * One finding about an emitted signal.
 *
 * @param context the message's arguments (strings or lists of strings), under Weaver's names
 * @param signalType span, metric, log or resource; null for anything else
 * @param signalName the name of the metric, span or event; null for a resource
 */
public record Finding(
        FindingId id,
        Level level,
        String message,
        Map<String, Object> context,
        @Nullable String signalType,
        @Nullable String signalName) {

    /** Returns whether the signal violates its declaration. */
    public boolean violation() {
        return level == Level.VIOLATION;
    }

    @Override
    public String toString() {
        String signal = signalName == null ? String.valueOf(signalType) : signalType + " '" + signalName + "'";
        return level.value() + " " + id.value() + ", " + signal + ": " + message;
    }
}
