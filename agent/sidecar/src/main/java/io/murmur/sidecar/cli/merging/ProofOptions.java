package io.murmur.sidecar.cli.merging;

import io.murmur.crdt.Siblings;
import io.murmur.crdt.part.Part;
import io.murmur.crdt.part.ValueKind;
import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.Limits;
import io.murmur.protocol.state.Scope;
import io.murmur.sidecar.api.http.Json;
import io.murmur.sidecar.cli.base.ApiCommand;
import io.murmur.sidecar.cli.base.Failure;
import io.murmur.sidecar.feature.kv.EntryDocuments.ProofDocument;
import io.murmur.sidecar.feature.kv.UnsignedProof;
import io.murmur.sidecar.trust.security.ProofCheck;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options that verify the parts of a value locally, without trusting the agent's reading of them. */
public final class ProofOptions {
    @Option(
            names = "--verify",
            description =
                    "Verify each part's signature and Merkle proof, against the swarm root that the agent reports.")
    private boolean verify;

    @Option(
            names = "--root",
            paramLabel = "HEX",
            description = "Verify against this swarm root, obtained from a source that you trust.")
    private @Nullable String root;

    private final Set<Hash> verified = new HashSet<>();
    private final List<String> unverified = new ArrayList<>();
    private @Nullable Hash commonRoot;
    private boolean unsigned;

    public boolean isWanted() {
        return verify || root != null;
    }

    /** Returns the query parameter, without a separator. */
    public String parameter() {
        return "proof=" + isWanted();
    }

    /**
     * Verifies proofs, and returns the parts that they show.
     *
     * @throws Failure if there is no proof, or one fails or belongs to another value
     */
    public List<Part> parts(ValueKind kind, String name, @Nullable List<ProofDocument> proofs) {
        if (proofs == null || proofs.isEmpty()) {
            throw notProved("the agent returned no proof");
        }
        List<Part> parts = new ArrayList<>();
        for (ProofDocument proof : proofs) {
            Part part = proof == null || proof.proof() == null ? null : part(proof);
            if (part == null || part.kind() != kind || !part.name().equals(name)) {
                throw notProved("the agent returned a proof of something else");
            }
            Hash under = commonRoot == null ? trustedRoot(proof) : commonRoot;
            commonRoot = under;
            ProofCheck.Finding finding =
                    ProofCheck.check(Scope.SWARM, part.entry().keyBytes(), proof.proof(), proof.entry(), under);
            if (!finding.holds()) {
                throw Failure.negative(finding.message());
            }
            unsigned |= part.entry().sealLength() == 0;
            require(UnsignedProof.isPresentUnder(proof, under)
                    && verified.add(part.entry().key()));
            parts.add(part);
        }
        require(kind == ValueKind.COUNTER || areCurrent(parts));
        return parts;
    }

    /** Returns whether parts are of one element, with the winner first, and none supersedes another. */
    private static boolean areCurrent(List<Part> parts) {
        return parts.stream().map(Part::element).distinct().count() == 1
                && Siblings.of(parts).current().equals(parts);
    }

    /** If verification is wanted, fails unless a document is the one that its proved parts give. */
    <T> void check(
            ValueKind kind,
            String name,
            T document,
            @Nullable List<ProofDocument> proofs,
            Function<List<Part>, T> reader) {
        if (isWanted()) {
            require(document.equals(reader.apply(parts(kind, name, proofs))));
        }
    }

    /**
     * If verification is wanted, verifies each item of a page, and their order.
     *
     * @param check verifies an item, and returns its element
     */
    <T> void checkPage(
            PageOptions page, @Nullable List<T> items, int size, @Nullable String next, Function<T, String> check) {
        if (isWanted()) {
            require(items != null
                    && items.stream().allMatch(Objects::nonNull)
                    && page.fits(items.stream().map(check).toList(), size, next));
            unverified.addAll(List.of("size", "next"));
        }
    }

    private static void require(boolean consistent) {
        if (!consistent) {
            throw notProved("the response differs from its parts");
        }
    }

    /** If verification is wanted, fails unless the response is about the requested element. */
    void checkSame(String requested, String returned) {
        if (isWanted() && !requested.equals(returned)) {
            throw notProved("the agent returned a proof of something else");
        }
    }

    /** Returns the JSON to print. The response itself may have unknown or repeated fields, which nothing checked. */
    String json(String response, Record checked) {
        return isWanted() ? Json.text(checked) : response;
    }

    /** Prints what was verified, if anything was wanted. Beside JSON, it names the fields that were not. */
    public void report(ApiCommand command) {
        if (!isWanted()) {
            return;
        }
        int count = verified.size();
        String verdict = count == 0
                ? "nothing to verify: absence cannot be proved"
                : "verified: " + count + (count == 1 ? " part is" : " parts are") + " under the swarm root"
                        + (unsigned ? "; some have no signature" : ", with valid signatures");
        if (!command.json()) {
            command.out().println(verdict);
        } else if (count == 0 || unsigned) {
            command.warn(verdict);
        }
        if (command.json() && !unverified.isEmpty()) {
            command.warn("not verified: " + String.join(", ", unverified));
        }
    }

    private static @Nullable Part part(ProofDocument proof) {
        try {
            byte[] bytes = Base64.getDecoder().decode(Objects.requireNonNullElse(proof.entry(), ""));
            return Entry.decode(bytes, 0, bytes.length, new Hasher(), Limits.DEFAULT)
                            instanceof Entry.Decoding.Decoded(Entry entry)
                    ? Part.read(entry)
                    : null;
        } catch (IllegalArgumentException e) {
            throw notProved("the entry is not Base64");
        }
    }

    private Hash trustedRoot(ProofDocument proof) {
        try {
            return Hash.parse(root == null ? String.valueOf(proof.root()) : root);
        } catch (IllegalArgumentException e) {
            throw root == null ? notProved("the root is malformed") : Failure.misuse("--root: " + e.getMessage());
        }
    }

    private static Failure notProved(String reason) {
        return Failure.negative("NOT PROVED: " + reason);
    }
}
