package io.murmur.sidecar.cli.ledger;

import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.state.Writer;
import io.murmur.sidecar.cli.base.ApiCommand;
import io.murmur.sidecar.cli.base.Client;
import io.murmur.sidecar.cli.base.Failure;
import io.murmur.sidecar.cli.base.InputFile;
import io.murmur.sidecar.feature.kv.EntryDocuments.ProofDocument;
import io.murmur.sidecar.feature.kv.UnsignedProof;
import io.murmur.sidecar.feature.ledger.LedgerDocuments.LedgerProofDocument;
import io.murmur.sidecar.feature.ledger.LedgerProofCheck;
import io.murmur.sidecar.trust.security.ProofCheck;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** The subcommands of {@code murmur ledger} that fetch and verify proofs. */
final class ProofCommands {
    private ProofCommands() {}

    @Command(
            name = "proof",
            description = "Print a proof of a key's value or absence, in JSON, for `murmur ledger verify`.")
    static final class Prove extends ApiCommand {
        @Parameters(paramLabel = "KEY")
        private String key = "";

        @Option(
                names = "--at-version",
                paramLabel = "N",
                description = "Prove the write with this version, even if the key has changed since.")
        private @Nullable Long version;

        @Override
        public Integer call() {
            out().println(client().get("/v1/ledger-proofs/" + Client.escaped(key)
                    + (version == null ? "" : "?version=" + version)));
            return 0;
        }
    }

    @Command(
            name = "verify",
            description = "Verify a proof without an agent. Needs --root or --signer from a source that you trust.")
    static final class Verify implements Callable<Integer> {
        @Spec
        private CommandSpec spec = CommandSpec.create();

        @Parameters(arity = "0..1", paramLabel = "FILE", description = "The proof (default: standard input).")
        private String file = "-";

        @Option(names = "--root", paramLabel = "HEX", description = "The swarm root that the proof must lead to.")
        private @Nullable String root;

        @Option(
                names = "--signer",
                paramLabel = "IDENTITY",
                split = ",",
                description = "Trusted agents, as `murmur version` shows them. One must have signed the shard's root.")
        private List<String> signers = List.of();

        @Option(names = "--key", paramLabel = "KEY", description = "Require that the proof is of this key.")
        private @Nullable String key;

        @Override
        public Integer call() {
            if (root == null && signers.isEmpty()) {
                throw Failure.misuse(
                        "specify what you trust with --root or --signer: anyone can create a proof under their own root");
            }
            try {
                List<String> added = new ArrayList<>();
                int code = verify(requireComplete(new InputFile(file).proof(LedgerProofDocument.class, added::add)));
                if (code == 0 && !added.isEmpty()) {
                    spec.commandLine()
                            .getErr()
                            .println("murmur: not verified: the added fields " + String.join(", ", added));
                }
                return code;
            } catch (IllegalArgumentException e) {
                throw Failure.misuse("the proof cannot be checked: " + e.getMessage());
            }
        }

        private ProofCheck.Finding check(LedgerProofDocument proof) {
            if (key != null && !key.equals(proof.content().key())) {
                return new ProofCheck.Finding(false, "NOT PROVED: the proof is of another key");
            }
            ProofDocument anchor = proof.anchor();
            Hash swarmRoot = Hash.parse(root == null ? anchor.root() : root);
            ProofCheck.Finding finding = LedgerProofCheck.check(
                    proof.inShard(),
                    anchor.proof(),
                    String.valueOf(anchor.entry()),
                    swarmRoot,
                    signers.stream().map(Writer::parse).toList());
            return !finding.holds()
                            || (proof.content().isConsistent() && UnsignedProof.isPresentUnder(anchor, swarmRoot))
                    ? finding
                    : new ProofCheck.Finding(false, "NOT PROVED: the document differs from what its proof shows");
        }

        private int verify(LedgerProofDocument proof) {
            ProofCheck.Finding finding = check(proof);
            PrintWriter out = spec.commandLine().getOut();
            if (finding.holds()) {
                out.println(
                        proof.content().version() == 0
                                ? proof.content().key() + " is missing"
                                : KeyCommands.format(proof.content()));
                out.println(
                        "ledger " + proof.ledger() + ", shard " + proof.shard() + " at position " + proof.position());
            }
            out.println(finding.message());
            return finding.holds() ? 0 : Failure.NEGATIVE;
        }

        private static LedgerProofDocument requireComplete(LedgerProofDocument proof) {
            if (proof.content() == null
                    || proof.anchor() == null
                    || Stream.<@Nullable String>of(
                                    proof.content().key(),
                                    proof.ledger(),
                                    proof.shardRoot(),
                                    proof.path(),
                                    proof.anchor().proof(),
                                    proof.anchor().entry(),
                                    proof.anchor().root())
                            .anyMatch(Objects::isNull)) {
                throw new IllegalArgumentException("a field is missing");
            }
            return proof;
        }
    }
}
