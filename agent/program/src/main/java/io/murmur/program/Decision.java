package io.murmur.program;

import org.jspecify.annotations.Nullable;

/**
 * The result of a question, which is the same at every agent.
 *
 * @param choice the choice with a quorum; null if none had one at the deadline, or if the question was cancelled
 */
public record Decision(Question question, @Nullable String choice) {}
