package io.murmur.sidecar.feature.authority;

import io.murmur.sidecar.api.gather.CoverageDocuments.CoverageDocument;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The JSON documents of the authority's routes. Their comments become the API's descriptions. */
public final class AuthorityDocuments {
    private AuthorityDocuments() {}

    /**
     * The authorities that the agents trust.
     *
     * @param keys this agent's public keys in hexadecimal, the current one first
     * @param sets the live agents, counted by their progress in a replacement of the authority
     * @param coverage whom the answer covers
     */
    public record AuthorityDocument(List<String> keys, List<AuthoritySetDocument> sets, CoverageDocument coverage) {}

    /**
     * The live agents that trust the same authorities, and wait for the same.
     *
     * @param authorities the ids of the keys, the current one first. Empty if the agents have not published them,
     *     which is normal until the first replacement
     * @param pending what they hold only from a former authority: {@code passport}, {@code revocations} or
     *     {@code voters}
     * @param agents how many they are
     * @param example the name of one of them
     */
    public record AuthoritySetDocument(List<String> authorities, List<String> pending, int agents, String example) {}

    /**
     * What the current authority has yet to sign, as the texts of files. Verify each with the former key first.
     *
     * @param revocations revocations of former authorities
     * @param epochs voter sets and checkpoints, oldest first
     * @param passports passports that a former authority signed itself
     * @param deletions some tombstones of owned keys, in hexadecimal; older releases omit it
     */
    public record FormerDocument(
            List<String> revocations,
            List<String> epochs,
            List<String> passports,
            @Nullable List<String> deletions) {}

    /**
     * A plan or passport that the agent has published.
     *
     * @param name the name of its entry
     */
    public record PublishedDocument(String name) {}
}
