package io.murmur.sidecar.feature.voting;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** The response bodies for post-quantum certificates. Their comments become the descriptions in the OpenAPI document. */
public final class PostQuantumDocuments {

    private PostQuantumDocuments() {}

    /**
     * This agent's post-quantum public key.
     *
     * @param name the agent's name
     * @param fingerprint the hash of the key in 64 hexadecimal digits
     * @param key the text of the file that {@code murmur ca attest} reads
     */
    public record VoterKeyDocument(String name, String fingerprint, String key) {}

    /**
     * A published attestation.
     *
     * @param voters the number of voters in its voter set
     * @param keys how many of them have a post-quantum key in it
     */
    public record AttestationDocument(int voters, int keys) {}

    /**
     * The countersignatures of a result that this agent has verified.
     *
     * @param hasQuorum whether the post-quantum certificate is complete
     * @param height the block that the other fields describe: the result's, or an earlier change of weights that still
     *     lacks a quorum
     * @param weight the weight of the voters that have countersigned it
     * @param quorum the weight that it needs
     * @param signed the voters that have countersigned it
     * @param missing the other voters that have a weight
     */
    public record CountersignaturesDocument(
            boolean hasQuorum,
            long height,
            long weight,
            long quorum,
            List<CountersignerDocument> signed,
            List<CountersignerDocument> missing) {}

    /**
     * A voter that countersigns.
     *
     * @param id the agent's id
     * @param name the agent's name; absent if this agent does not know it
     * @param cause why its countersignature is missing: {@code no attested key}, {@code no response} or
     *     {@code invalid countersignature}; absent if it has countersigned, or once there is a quorum
     */
    public record CountersignerDocument(
            String id, @Nullable String name, @Nullable String cause) {}
}
