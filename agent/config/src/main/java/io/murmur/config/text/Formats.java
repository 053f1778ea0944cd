package io.murmur.config.text;

import java.time.Duration;
import java.time.Instant;

/** Formats times and counts for messages to people. */
public final class Formats {
    private Formats() {}

    /** Formats epoch milliseconds in UTC, to the second. */
    public static String time(long millis) {
        return Instant.ofEpochSecond(Math.floorDiv(millis, 1_000)).toString();
    }

    /** Formats a duration in the largest unit of which it has two, rounded down. */
    public static String duration(Duration duration) {
        if (duration.toDays() >= 2) {
            return duration.toDays() + " days";
        }
        if (duration.toHours() >= 2) {
            return duration.toHours() + " hours";
        }
        return duration.toMinutes() >= 2 ? duration.toMinutes() + " minutes" : count(duration.toSeconds(), "second");
    }

    /** Formats a number with a noun whose plural ends in s: "1 key", "2 keys". */
    public static String count(long number, String noun) {
        return number + " " + noun + (number == 1 ? "" : "s");
    }
}
