package io.murmur.sidecar.voting;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** The documents of the API about decisions. Their comments are descriptions as well, as in {@code Documents}. */
public final class DecisionDocuments {
    private DecisionDocuments() {}

    /**
     * A question to ask.
     *
     * @param text for people
     * @param choices what voters choose from, 2 to 15; absent for {@code accept}, {@code reject} and {@code abstain}
     * @param until when the answers are counted at the latest: a time from now such as {@code 10m}, or a moment such as {@code
     *     2027-01-31T12:00:00Z}. A question ends after 366 days at the latest
     */
    public record AskDocument(String text, @Nullable List<String> choices, String until) {}

    /**
     * An answer to a question.
     *
     * @param choice its name, or its number from 1 on
     */
    public record AnswerDocument(String choice) {}

    /**
     * A question, and its result if it has one.
     *
     * @param id 64 hexadecimal digits: the hash of the question, so that nobody can change it
     * @param status {@code open}, {@code decided}, {@code no-quorum} or {@code cancelled}
     * @param text for people; absent if the question's entry is gone
     * @param choices what voters choose from, in the order of their numbers
     * @param choice what was decided; present only if the status is {@code decided}
     * @param answer of this agent; absent if it has not answered
     * @param endMillis when the answers are counted at the latest, in milliseconds since the Unix epoch
     * @param author the id of the agent that asks
     * @param height the number of the block that holds the result; absent while the question is open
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
     * @param weight of the voters that chose it, as far as this agent knows or as the result counts them
     */
    public record ChoiceDocument(String name, long weight) {}

    /**
     * The questions that this agent knows, and the voters.
     *
     * @param epoch absent as long as nobody has named the first voters
     * @param questions the open ones, then the last ones with a result
     */
    public record QuestionsDocument(@Nullable EpochDocument epoch, List<QuestionDocument> questions) {}

    /**
     * The voters of a time.
     *
     * @param number how often the authority named other voters before these
     * @param changes how often the weights of these voters have changed
     * @param voters how many have a vote
     * @param weight of all voters together
     * @param quorum the least weight that decides
     * @param failures how many voters may fail, whichever they are, while the others still decide
     * @param isVoter whether this agent has a vote
     */
    public record EpochDocument(
            int number, int changes, int voters, long weight, long quorum, int failures, boolean isVoter) {}

    /**
     * The voters, and what became of their votes.
     *
     * @param epoch absent as long as nobody has named the first voters
     * @param voters all that the authority named, also those without a vote
     * @param history what voters lost and got back, the latest first
     * @param hasQuorum whether the reachable voters hold a quorum; absent if this agent cannot know
     */
    public record VotersDocument(
            @Nullable EpochDocument epoch,
            List<VoterDocument> voters,
            List<VoterChangeDocument> history,
            @Nullable Boolean hasQuorum) {}

    /**
     * One voter.
     *
     * @param id of the agent
     * @param name of the agent; absent if this agent does not know it
     * @param weight how much its vote counts; 0 if it has none
     * @param stake what the authority gave it, less what it lost
     * @param honesty in percent: none after a proven lie, all after 30 days without one
     * @param presence how often the other voters heard it, in percent
     * @param backMillis when it gets its vote back, in milliseconds since the Unix epoch; absent if it has it, or if only the
     *     authority can give it back
     * @param revoked whether the authority took its vote
     * @param reachable whether it is a live member; absent if this agent cannot know, as for a voter of another group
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
            @Nullable Boolean reachable) {}

    /**
     * One change of a voter's standing.
     *
     * @param id of the agent
     * @param name of the agent; absent if this agent does not know it
     * @param millis when the voters agreed on it, in milliseconds since the Unix epoch
     * @param change {@code lied}, {@code revoked} or {@code back}
     * @param stakeBefore its stake until then
     * @param stake its stake from then on
     */
    public record VoterChangeDocument(
            String id, @Nullable String name, long millis, String change, double stakeBefore, double stake) {}

    /**
     * What proves the present voters to their authority.
     *
     * @param voters the text of the file that {@code murmur ca checkpoint} reads
     */
    public record TrailDocument(String voters) {}

    /**
     * What proves that a voter lied.
     *
     * @param evidence the text of the file that {@code murmur verify} reads
     */
    public record EvidenceDocument(String evidence) {}

    /**
     * A revocation that the swarm knows now.
     *
     * @param agent the id of the agent whose passport holds no longer
     * @param untilMillis until when agents remember it, in milliseconds since the Unix epoch
     * @param renewed whether the agent has a later passport, which still counts
     */
    public record RevocationDocument(String agent, long untilMillis, boolean renewed) {}

    /**
     * All that a stranger needs to check a result.
     *
     * @param certificate the text of the file that {@code murmur verify} reads
     */
    public record CertificateDocument(String certificate) {}
}
