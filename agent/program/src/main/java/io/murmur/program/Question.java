package io.murmur.program;

import java.time.Instant;
import java.util.List;

/**
 * A question to the voters.
 *
 * @param id as returned by {@link Context#ask}
 * @param deadline when it closes if no choice has a quorum
 */
public record Question(String id, String text, List<String> choices, Instant deadline) {
    public Question {
        choices = List.copyOf(choices);
    }
}
