package io.murmur.sidecar.feature.census;

import io.murmur.sidecar.feature.voting.DecisionDocuments.ChoiceDocument;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The response bodies for censuses. Their comments become the descriptions in the OpenAPI document. */
public final class CensusDocuments {
    private CensusDocuments() {}

    /**
     * A question to every agent of a roll. Other agents than the asker have counts only once it has closed, and they
     * have only the asker's word for the result: the proof is the certificate.
     *
     * @param id the hash of the question in 64 hexadecimal digits
     * @param status {@code open}, {@code decided}, {@code no-quorum} or {@code cancelled}
     * @param explanation the status in a sentence, such as why there is no certificate
     * @param text the human-readable question
     * @param choices the choices in the order of their numbers, each with the weight that the asker has counted
     * @param choice the winning choice; present only if the status is {@code decided}
     * @param missing the weight that the asker has not counted
     * @param hasCounts whether this agent knows the counts. While a census is open, only its asker does
     * @param roll the roll that the question names
     * @param mayAnswer whether the census is open, this agent has its place on the roll, and it has not answered
     * @param answer this agent's answer; absent if it has not answered
     * @param counted whether this agent has received the asker's receipt for its answer since it started
     * @param endMillis the deadline for answers, in milliseconds since the Unix epoch
     * @param author the id of the agent that asks, counts and keeps the certificate
     */
    public record CensusDocument(
            String id,
            String status,
            String explanation,
            String text,
            List<ChoiceDocument> choices,
            @Nullable String choice,
            long missing,
            boolean hasCounts,
            RollDocument roll,
            boolean mayAnswer,
            @Nullable String answer,
            boolean counted,
            long endMillis,
            String author) {}

    /**
     * A list of agents that the authority has signed.
     *
     * @param root its Merkle root in 64 hexadecimal digits
     * @param agents the number of its agents
     * @param weight their total weight
     * @param quorum the minimum weight that decides
     */
    public record RollDocument(String root, int agents, long weight, long quorum) {}

    /**
     * The censuses that this agent knows.
     *
     * @param roll the roll with which this agent asks; absent if it has loaded none
     * @param censuses the open censuses and the latest closed ones, newest first
     */
    public record CensusesDocument(@Nullable RollDocument roll, List<CensusDocument> censuses) {}

    /**
     * This agent's request for a place on a roll.
     *
     * @param request the text that {@code murmur ca roll} reads
     */
    public record RollRequestDocument(String request) {}
}
