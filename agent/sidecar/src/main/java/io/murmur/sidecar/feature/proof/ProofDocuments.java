package io.murmur.sidecar.feature.proof;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** The JSON documents of signed proofs. */
public final class ProofDocuments {
    private ProofDocuments() {}

    /**
     * A proof that several agents have signed. Only its file is evidence.
     *
     * @param file the text to save for {@code murmur verify}
     * @param signers the agents that signed it
     * @param others the agents that were asked, but disagreed, refused or did not respond
     * @param warnings why a verifier with the authority's key and revocations would not count some signers
     */
    public record SignedProofDocument(
            String file, List<ProofSignerDocument> signers, List<ProofSignerDocument> others, List<String> warnings) {}

    /**
     * An agent that was asked to sign a proof.
     *
     * @param id absent if it was asked by name and signed nothing
     * @param name its name, or what the request called it
     * @param reason why the proof lacks its signature; absent for a signer
     */
    public record ProofSignerDocument(
            @Nullable String id, String name, @Nullable String reason) {}
}
