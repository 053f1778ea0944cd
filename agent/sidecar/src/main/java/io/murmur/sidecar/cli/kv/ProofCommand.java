package io.murmur.sidecar.cli.kv;

import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.state.OwnedName;
import io.murmur.protocol.state.Writer;
import io.murmur.sidecar.cli.base.ApiCommand;
import io.murmur.sidecar.cli.base.Client;
import io.murmur.sidecar.cli.base.Failure;
import io.murmur.sidecar.kv.EntryDocuments.EntryDocument;
import io.murmur.sidecar.kv.EntryDocuments.ProofDocument;
import io.murmur.sidecar.security.ProofCheck;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "proof", description = "Prove what the agent's state holds at a key, or that it holds nothing.")
public final class ProofCommand extends ApiCommand {
    private static final Pattern IDENTITIES = Pattern.compile("\\p{XDigit}{32}(,\\p{XDigit}{32})*");

    /** The roots that a proof can lead to. */
    enum Root {
        STATE,
        SWARM
    }

    @Parameters(paramLabel = "KEY")
    private String key = "";

    @Option(names = "--verify", description = "Check the proof here, as a stranger would: with nothing but hashing.")
    private boolean verify;

    @Option(names = "--root", paramLabel = "HEX", description = "The root to check against, from somebody you trust.")
    private @Nullable String root;

    @Mixin
    private ScopeOption scoped = new ScopeOption();

    @Mixin
    private OwnerOptions writers = new OwnerOptions();

    @Option(
            names = "--under",
            description =
                    "Prove it under the root of the agent's state, or under the swarm root, which is the same in all"
                            + " groups: ${COMPLETION-CANDIDATES} (default: STATE).")
    private Root under = Root.STATE;

    @Override
    public Integer call() {
        String answer = client().get("/v1/proofs/" + Client.escaped(key) + "?" + scoped.parameter()
                + writers.parameter() + "&under=" + under.name().toLowerCase(Locale.ROOT));
        ProofDocument proof = show(answer, ProofDocument.class, ProofCommand::print);
        if (!verify && root == null) {
            return 0;
        }
        ProofCheck.Finding finding =
                ProofCheck.check(scoped.scope(), claimed(proof), proof.proof(), proof.entry(), trusted(proof));
        if (!json()) {
            out().println(finding.words());
        }
        return finding.holds() ? 0 : Failure.NO;
    }

    /**
     * Returns the key that the proof must be about. If the user names the writers by their identities, it is known here. Else the
     * identities come from the agent, and are printed for the user to compare.
     */
    private byte[] claimed(ProofDocument proof) {
        byte[] named = key.getBytes(StandardCharsets.UTF_8);
        if (!writers.areGiven()) {
            return named;
        }
        String chosen = writers.chosen();
        if (chosen != null && IDENTITIES.matcher(chosen).matches()) {
            List<Writer> identities =
                    Stream.of(chosen.split(",")).map(Writer::parse).toList();
            return OwnedName.of(identities, named).key();
        }
        byte[] whole = whole(proof);
        OwnedName owned = OwnedName.read(whole);
        if (owned == null || !Arrays.equals(owned.name(), named)) {
            throw new Failure(Failure.NO, "NOT PROVED: the agent answers with another key");
        }
        return whole;
    }

    private static byte[] whole(ProofDocument proof) {
        try {
            return Base64.getDecoder().decode(proof.keyBase64());
        } catch (IllegalArgumentException e) {
            throw new Failure(Failure.NO, "NOT PROVED: the key is not Base64");
        }
    }

    private Hash trusted(ProofDocument proof) {
        try {
            return Hash.parse(root == null ? proof.root() : root);
        } catch (IllegalArgumentException e) {
            throw new Failure(Failure.MISUSE, "--root: " + e.getMessage());
        }
    }

    private static void print(ProofDocument proof, PrintWriter out) {
        EntryDocument content = proof.content();
        if (content != null && content.kind().equals("tombstone")) {
            out.println("deleted"); // by the kind, because the verdict of an older agent is "present"
        } else {
            out.println(proof.verdict() + (content == null ? "" : " = " + content.content()));
        }
        OwnedName owned = OwnedName.read(whole(proof));
        if (owned != null) {
            owned.writers().forEach(writer -> out.println("writer " + writer.hex()));
        }
        out.println("root   " + proof.root() + (proof.under().equals("swarm") ? "  of the swarm" : ""));
        out.println("proof  " + proof.proofBytes() + " bytes");
    }
}
