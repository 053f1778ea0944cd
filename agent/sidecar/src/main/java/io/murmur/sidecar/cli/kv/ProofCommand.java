package io.murmur.sidecar.cli.kv;

import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.state.OwnedName;
import io.murmur.protocol.state.Writer;
import io.murmur.sidecar.api.http.Encodings;
import io.murmur.sidecar.cli.base.ApiCommand;
import io.murmur.sidecar.cli.base.Client;
import io.murmur.sidecar.cli.base.Failure;
import io.murmur.sidecar.feature.kv.EntryDocuments.EntryDocument;
import io.murmur.sidecar.feature.kv.EntryDocuments.ProofDocument;
import io.murmur.sidecar.trust.security.ProofCheck;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "proof",
        description = {
            "Get a Merkle proof that an entry is present or absent, and optionally verify it.",
            "Exits with 1 if verification fails."
        },
        footerHeading = "%nExamples:%n",
        footer = {"  murmur proof greeting --verify", "  murmur proof greeting --under swarm --root \"$TRUSTED_ROOT\""})
public final class ProofCommand extends ApiCommand {
    private static final Pattern IDENTITIES = Pattern.compile("\\p{XDigit}{32}(,\\p{XDigit}{32})*");

    /** The root hash that a proof leads to. */
    enum Root {
        STATE,
        SWARM
    }

    @Parameters(paramLabel = "KEY", description = "The key to prove.")
    private String key = "";

    @Option(names = "--verify", description = "Verify the proof locally, against the root hash that the agent reports.")
    private boolean verify;

    @Option(
            names = "--root",
            paramLabel = "HEX",
            description = "Verify the proof against this root hash, obtained from a source that you trust.")
    private @Nullable String root;

    @Mixin
    private ScopeOption scope = new ScopeOption();

    @Mixin
    private OwnerOptions writers = new OwnerOptions();

    @Option(
            names = "--under",
            paramLabel = "ROOT",
            description =
                    "The root that the proof leads to: state, this agent's own, or swarm, which is the same in all groups (default: state).")
    private Root under = Root.STATE;

    @Override
    public Integer call() {
        String response = client().get("/v1/proofs/" + Client.escaped(key) + "?" + scope.parameter()
                + writers.parameter() + "&under=" + Encodings.lower(under));
        ProofDocument proof = show(response, ProofDocument.class, ProofCommand::print);
        if (!verify && root == null) {
            return 0;
        }
        ProofCheck.Finding finding =
                ProofCheck.check(scope.scope(), expectedKey(proof), proof.proof(), proof.entry(), trustedRoot(proof));
        if (!json()) {
            out().println(finding.message());
        }
        return finding.holds() ? 0 : Failure.NEGATIVE;
    }

    /**
     * Returns the full key that the proof must cover. If the user gave the writers' identities, it is computed locally.
     * Otherwise the identities come from the agent, and are printed for the user to check.
     */
    private byte[] expectedKey(ProofDocument proof) {
        byte[] named = key.getBytes(StandardCharsets.UTF_8);
        if (!writers.isOwned()) {
            return named;
        }
        String chosen = writers.chosen();
        if (chosen != null && IDENTITIES.matcher(chosen).matches()) {
            List<Writer> identities =
                    Stream.of(chosen.split(",")).map(Writer::parse).toList();
            return OwnedName.of(identities, named).key();
        }
        byte[] fullKey = fullKey(proof);
        OwnedName owned = OwnedName.read(fullKey);
        if (owned == null || !Arrays.equals(owned.name(), named)) {
            throw new Failure(Failure.NEGATIVE, "NOT PROVED: the agent returned a proof of another key");
        }
        return fullKey;
    }

    private static byte[] fullKey(ProofDocument proof) {
        try {
            return Base64.getDecoder().decode(proof.keyBase64());
        } catch (IllegalArgumentException e) {
            throw new Failure(Failure.NEGATIVE, "NOT PROVED: the key is not Base64");
        }
    }

    private Hash trustedRoot(ProofDocument proof) {
        try {
            return Hash.parse(root == null ? proof.root() : root);
        } catch (IllegalArgumentException e) {
            throw new Failure(Failure.MISUSE, "--root: " + e.getMessage());
        }
    }

    private static void print(ProofDocument proof, PrintWriter out) {
        EntryDocument content = proof.content();
        if (content != null && content.kind().equals("tombstone")) {
            out.println("deleted"); // an older agent's verdict for a tombstone is "present"
        } else {
            out.println(proof.verdict() + (content == null ? "" : " = " + content.content()));
        }
        OwnedName owned = OwnedName.read(fullKey(proof));
        if (owned != null) {
            owned.writers().forEach(writer -> out.println("writer " + writer.hex()));
        }
        out.println("root   " + proof.root() + (proof.under().equals("swarm") ? "  of the swarm" : ""));
        out.println("proof  " + proof.proofBytes() + " bytes");
    }
}
