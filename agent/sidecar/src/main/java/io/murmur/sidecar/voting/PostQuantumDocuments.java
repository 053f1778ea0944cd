package io.murmur.sidecar.voting;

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
}
