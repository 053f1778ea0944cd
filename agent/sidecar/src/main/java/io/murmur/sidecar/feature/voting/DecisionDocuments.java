package io.murmur.sidecar.feature.voting;

import io.murmur.sidecar.feature.voting.FactorDocuments.FactorRuleDocument;
import io.murmur.sidecar.feature.voting.FactorDocuments.FactorScoreDocument;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The request and response bodies for voting. Their comments become the descriptions in the OpenAPI document. */
public final class DecisionDocuments {
    private DecisionDocuments() {}

    /**
     * A question to ask.
     *
     * @param text the human-readable question
     * @param choices 2 to 15 choices; absent for {@code accept}, {@code reject} and {@code abstain}
     * @param until the deadline for answers: a duration such as {@code 10m}, or an instant such as
     *     {@code 2027-01-31T12:00:00Z}. It is capped at 366 days; absent for {@code 10m}
     */
    public record AskDocument(
            String text,
            @Nullable List<String> choices,
            @Nullable String until) {
        public static final String DEFAULT_UNTIL = "10m";
    }

    /**
     * An answer to a question.
     *
     * @param choice its name, or its number from 1
     */
    public record AnswerDocument(String choice) {}

    /**
     * A question, and its result if it has one.
     *
     * @param id the hash of the question in 64 hexadecimal digits, which makes it immutable
     * @param status {@code open}, {@code decided}, {@code no-quorum} or {@code cancelled}
     * @param text the human-readable question; absent if its entry is gone
     * @param choices the choices, in the order of their numbers
     * @param choice the winning choice; present only if the status is {@code decided}
     * @param answer this agent's answer; absent if it has not answered
     * @param endMillis the deadline for answers, in milliseconds since the Unix epoch
     * @param author the id of the agent that asked
     * @param height the number of the block that contains the result; absent while the question is open
     */
    public record QuestionDocument(
            String id,
            String status,
            @Nullable String text,
            List<ChoiceDocument> choices,
            @Nullable String choice,
            @Nullable String answer,
            @Nullable Long endMillis,
            @Nullable String author,
            @Nullable Long height) {}

    /**
     * One choice of a question.
     *
     * @param name such as {@code accept}
     * @param weight the weight of the voters that chose it, as this agent has seen it or as the result counts it
     */
    public record ChoiceDocument(String name, long weight) {}

    /**
     * The questions that this agent knows, and the voter set.
     *
     * @param epoch absent until the first voters are published
     * @param questions the open questions, then the most recent results
     */
    public record QuestionsDocument(@Nullable EpochDocument epoch, List<QuestionDocument> questions) {}

    /**
     * A voter set.
     *
     * @param number how many times the authority has replaced the voters
     * @param changes how many times the weights of these voters have changed
     * @param voters how many have a vote
     * @param weight the total weight of all voters
     * @param quorum the minimum weight that decides
     * @param failures how many arbitrary voters may fail without stopping decisions
     * @param isVoter whether this agent has a vote
     */
    public record EpochDocument(
            int number, int changes, int voters, long weight, long quorum, int failures, boolean isVoter) {}

    /**
     * The voters, and the history of their standing.
     *
     * @param epoch absent until the first voters are published
     * @param voters all that the authority appointed, including those that have lost their vote
     * @param history penalties, revocations and reinstatements, newest first
     * @param hasQuorum whether the reachable voters hold a quorum; absent if this agent cannot know
     * @param rule absent unless the weight rule has factors
     */
    public record VotersDocument(
            @Nullable EpochDocument epoch,
            List<VoterDocument> voters,
            List<VoterChangeDocument> history,
            @Nullable Boolean hasQuorum,
            @Nullable FactorRuleDocument rule) {}

    /**
     * One voter.
     *
     * @param id the agent's id
     * @param name the agent's name; absent if this agent does not know it
     * @param weight the weight of its vote; 0 if it has none
     * @param stake the stake from its passport, less penalties
     * @param honesty in percent: 0 after signing conflicting messages, and 100 after 30 days without
     * @param presence how often the other voters heard from it, in percent
     * @param backMillis when it regains its vote, in milliseconds since the Unix epoch; absent if it has its vote, or
     *     if only the authority can restore it
     * @param revoked whether the authority has revoked its passport
     * @param reachable whether it is a live member; absent if it is suspected, or was not found while some groups did not respond
     * @param scores one for each factor; absent unless the weight rule has factors
     */
    public record VoterDocument(
            String id,
            @Nullable String name,
            int weight,
            double stake,
            int honesty,
            int presence,
            @Nullable Long backMillis,
            boolean revoked,
            @Nullable Boolean reachable,
            @Nullable List<FactorScoreDocument> scores) {}

    /**
     * One change of a voter's standing.
     *
     * @param id the agent's id
     * @param name the agent's name; absent if this agent does not know it
     * @param millis when the voters agreed on it, in milliseconds since the Unix epoch
     * @param change {@code lied}, {@code revoked} or {@code back}
     * @param stakeBefore its stake before the change
     * @param stake its stake after the change
     */
    public record VoterChangeDocument(
            String id, @Nullable String name, long millis, String change, double stakeBefore, double stake) {}

    /**
     * The proof of the current voter set, for the authority.
     *
     * @param voters the text of the file that {@code murmur ca checkpoint} reads
     * @param appointed the text of the file with which the authority appointed these voters; absent if the agent lacks it
     */
    public record TrailDocument(String voters, @Nullable String appointed) {}

    /**
     * The proof that a voter signed conflicting messages.
     *
     * @param evidence the text of the file that {@code murmur verify} reads
     */
    public record EvidenceDocument(String evidence) {}

    /**
     * Everything that a third party needs to verify a result.
     *
     * @param certificate the text of the file that {@code murmur verify} reads
     */
    public record CertificateDocument(String certificate) {}
}
