/**
 * The chain of decided blocks, and the questions that are still open.
 *
 * <p>Every agent maintains this state, whether it votes or not. Start with
 * {@link io.murmur.voting.chain.Chain} and {@link io.murmur.voting.chain.Questions}.
 * {@code ClosedQuestions}, {@code QuestionOrigin} and {@code OpenLists} ensure that a question gets only one result.
 * {@code Epochs} and {@code NextEpoch} change the voter set. {@code ChainPublisher}, {@code Republisher} and
 * {@code OldEntries} write and delete entries.
 */
@NullMarked
package io.murmur.voting.chain;

import org.jspecify.annotations.NullMarked;
