package io.murmur.sidecar.cli.kv;

import io.murmur.protocol.expiry.ExpiryIndex;
import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.OwnedName;
import io.murmur.protocol.state.Scope;
import io.murmur.protocol.state.Writer;
import io.murmur.protocol.wire.Bytes;
import io.murmur.sidecar.api.http.Encodings;
import io.murmur.sidecar.api.http.Json;
import io.murmur.sidecar.api.http.JsonException;
import io.murmur.sidecar.cli.base.ApiCommand;
import io.murmur.sidecar.cli.base.Client;
import io.murmur.sidecar.cli.base.Display;
import io.murmur.sidecar.cli.base.Failure;
import io.murmur.sidecar.cli.base.OutputFile;
import io.murmur.sidecar.cli.base.StepTimeout;
import io.murmur.sidecar.feature.kv.EntryDocuments.EntryDocument;
import io.murmur.sidecar.feature.kv.EntryDocuments.ProofDocument;
import io.murmur.sidecar.feature.kv.UnsignedProof;
import io.murmur.sidecar.feature.proof.ProofDocuments.ProofSignerDocument;
import io.murmur.sidecar.feature.proof.ProofDocuments.SignedProofDocument;
import io.murmur.sidecar.trust.proof.NotProvedException;
import io.murmur.sidecar.trust.proof.ProofPolicy;
import io.murmur.sidecar.trust.proof.SignedProof;
import io.murmur.sidecar.trust.security.VoteSignatures;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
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
            "With --signers, several agents sign it, and `murmur verify` checks the file offline.",
            "Exits with 1 if verification fails, or if too few agents sign."
        },
        footerHeading = "%nExamples:%n",
        footer = {
            "  murmur proof balance --signers 3 --out balance.proof",
            "  murmur proof greeting --verify",
            "  murmur proof greeting --under swarm --root \"$TRUSTED_ROOT\""
        })
public final class ProofCommand extends ApiCommand {
    private static final Pattern IDENTITIES = Pattern.compile("\\p{XDigit}{32}(,\\p{XDigit}{32})*");

    /** The root hash that a proof leads to. */
    enum Root {
        STATE,
        SWARM
    }

    /** The refusal of a sound proof under another root. It says where the agent stands, and claims no value. */
    private record OtherRoot(
            boolean verified,
            String reason,
            String keyBase64,
            String scope,
            String place,
            String under,
            String root,
            String proof,
            int proofBytes) {
        OtherRoot(String reason, ProofDocument of) {
            this(
                    false,
                    reason,
                    of.keyBase64(),
                    of.scope(),
                    of.place(),
                    of.under(),
                    of.root(),
                    of.proof(),
                    of.proofBytes());
        }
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

    @Option(
            names = "--signers",
            paramLabel = "N",
            description = "Have N agents sign the proof (default: all of --signer, or else 1).")
    private @Nullable Integer signers;

    @Option(
            names = "--signer",
            paramLabel = "AGENT",
            description = "Ask only these agents to sign, by name, id or identity, such as ada,ben,cleo.")
    private List<String> named = List.of();

    @Option(
            names = "--within",
            paramLabel = "TIME",
            description = "How long to wait for the signers (default: ${DEFAULT-VALUE}).")
    private String within = "5s";

    @Option(
            names = "--out",
            paramLabel = "FILE",
            description = "Save a signed proof to this file instead of printing it.")
    private @Nullable Path file;

    @Override
    public Integer call() {
        try {
            if (signers == null && named.isEmpty() && file == null) {
                return requestUnsigned();
            }
            requestSigned();
            return 0;
        } catch (NotProvedException e) {
            return VerifyProof.refuse(e, json(), out());
        }
    }

    private void requestSigned() throws NotProvedException {
        if (verify || root != null || scope.scope() != Scope.SWARM) {
            throw Failure.misuse(
                    "a signed proof needs a key of scope swarm, and takes no --verify or --root: check its file with `murmur verify`");
        }
        String response = client().get(
                        "/v1/signed-proofs/" + Client.escaped(key) + "?within=" + Client.escaped(within)
                                + writers.parameter()
                                + (signers == null ? "" : "&signers=" + signers)
                                + (named.isEmpty() ? "" : "&signer=" + Client.escaped(String.join(",", named))),
                        StepTimeout.duration("--within", within).plusSeconds(10));
        SignedProofDocument document = Json.read(response, SignedProofDocument.class);
        SignedProof proof = SignedProof.parse(document.file().getBytes(StandardCharsets.UTF_8), new VoteSignatures());
        requireKey(Scope.SWARM, proof.claim().key());
        if (file != null) {
            OutputFile.write(file, proof.text());
        }
        document.others().forEach(other -> warn(Display.line(other.name() + " " + other.reason())));
        document.warnings().forEach(each -> warn(Display.line(each)));
        warnOfNamesake(proof.claim().entry());
        if (json()) {
            out().println(response);
        } else if (file == null) {
            out().print(proof.text());
        } else {
            Entry entry = proof.claim().entry();
            out().println(ProofText.verdict(
                    proof.claim().expired() ? "expired" : ProofDocument.verdictOf(entry),
                    entry == null ? null : EntryDocument.of(entry, ExpiryIndex.NONE)));
            out().println("saved " + file + " from "
                    + Display.line(document.signers().stream()
                            .map(ProofSignerDocument::name)
                            .collect(Collectors.joining(", ")))
                    + "; check it with `murmur verify`");
        }
    }

    private int requestUnsigned() throws NotProvedException {
        Hash trusted = root == null ? null : VerifyProof.parse("--root", root, Hash::parse);
        String response = client().get("/v1/proofs/" + Client.escaped(key) + "?" + scope.parameter()
                + writers.parameter() + "&under=" + Encodings.lower(under));
        ProofDocument document = parse(response);
        UnsignedProof proof = UnsignedProof.verify(document);
        requireKey(proof.scope(), proof.key());
        try {
            if (trusted != null) {
                new ProofPolicy(List.of(), List.of(), trusted, 1, null, null, List.of())
                        .requireRoot(List.of(proof.root()));
            }
        } catch (NotProvedException e) {
            if (!json()) {
                throw e;
            }
            out().println(Json.text(new OtherRoot(String.valueOf(e.getMessage()), document)));
            return Failure.NEGATIVE;
        }
        warnOfNamesake(proof.entry());
        boolean verifies = verify || trusted != null;
        boolean ended = proof.entry() != null && Boolean.TRUE.equals(document.ended());
        if (json() ? verifies && proof.entry() != null : ended) {
            warn("not verified: " + (json() ? "ended" : "the agent says that the entry has expired")
                    + ". Only a proof with --signers covers expiry");
        }
        String verdict = ProofDocument.verdictOf(proof.entry());
        if (json()) { // encoded again, because the response may have unknown or repeated fields
            out().println(Json.text(document.with(verdict, ended ? true : null)));
            return 0;
        }
        out().println(ProofText.verdict(verdict, document.content()));
        ProofText.printWriters(proof.key().toArray(), out());
        out().println("root   " + document.root() + (document.under().equals("swarm") ? "  of the swarm" : ""));
        out().println("proof  " + document.proofBytes() + " bytes");
        if (verifies) {
            out().println(proof.message());
        }
        return 0;
    }

    /** Counters, sets and maps have names of their own. Reading one as a maximum reveals its kind in one request. */
    private void warnOfNamesake(@Nullable Entry entry) {
        if ((entry != null && !entry.isTombstone()) || writers.isOwned()) {
            return;
        }
        String namesake;
        try {
            var _ = client().get("/v1/maxima/" + Client.escaped(key));
            namesake = "maximum";
        } catch (Failure e) {
            if (!e.is("wrong-kind")) {
                return;
            }
            namesake = String.valueOf(e.getMessage()).replaceFirst("(?s).* is a (\\w+), not a maximum$", "$1");
        }
        warn("this proves only that there is no such key. The " + Display.line(namesake + " " + key) + " exists");
    }

    private static ProofDocument parse(String response) throws NotProvedException {
        try {
            return Json.read(response, ProofDocument.class);
        } catch (JsonException e) {
            throw new NotProvedException("the agent's response is not a proof");
        }
    }

    /** Unless the user gave the writers' identities, they come from the agent, and are printed for the user to check. */
    private void requireKey(Scope provedScope, Bytes proved) throws NotProvedException {
        byte[] expected = key.getBytes(StandardCharsets.UTF_8);
        String chosen = writers.chosen();
        OwnedName owned = OwnedName.read(proved.toArray());
        if (chosen != null && IDENTITIES.matcher(chosen).matches()) {
            expected = OwnedName.of(
                            Stream.of(chosen.split(",")).map(Writer::parse).toList(), expected)
                    .key();
        } else if (writers.isOwned()) {
            expected = owned == null
                    ? new byte[0]
                    : OwnedName.of(owned.writers(), expected).key();
        }
        NotProvedException.unless(
                provedScope == scope.scope() && proved.length() > 0 && proved.equals(Bytes.of(expected)),
                "the agent returned a proof of another key");
    }
}
