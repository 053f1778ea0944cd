package io.murmur.sidecar.cli.kv;

import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.state.OwnedName;
import io.murmur.protocol.state.Writer;
import io.murmur.protocol.wire.Bytes;
import io.murmur.sidecar.api.http.Encodings;
import io.murmur.sidecar.api.http.Json;
import io.murmur.sidecar.api.http.JsonException;
import io.murmur.sidecar.cli.base.ApiCommand;
import io.murmur.sidecar.cli.base.Display;
import io.murmur.sidecar.cli.base.Failure;
import io.murmur.sidecar.cli.base.InputFile;
import io.murmur.sidecar.cli.base.StepTimeout;
import io.murmur.sidecar.feature.kv.EntryDocuments.EntryDocument;
import io.murmur.sidecar.feature.kv.EntryDocuments.ProofDocument;
import io.murmur.sidecar.feature.proof.ProofReport;
import io.murmur.sidecar.trust.authority.RevocationList;
import io.murmur.sidecar.trust.proof.NotProvedException;
import io.murmur.sidecar.trust.proof.ProofPolicy;
import io.murmur.sidecar.trust.proof.SignedProof;
import io.murmur.sidecar.trust.security.VoteSignatures;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The part of {@code murmur verify} that verifies the proof of a key. */
public final class VerifyProof {
    /** A default of one would let any member pass for the swarm. */
    public static final String SAY_SIGNERS =
            "for the proof of a key, say with --signers N how many agents must have signed it";

    public static final String UNCHECKED =
            "Revocations were not checked: --revocations takes a file from `murmur revocations --out`.";

    public static final String PARTIAL =
            "The list of revocations is partial: its agent was cut off or out of sync, so a signer may be revoked.";

    @Option(
            names = "--signers",
            paramLabel = "N",
            description = "For a proof: how many trusted agents must have signed it (default: all of --signer).")
    private @Nullable Integer signers;

    @Option(
            names = "--signer",
            paramLabel = "IDENTITIES",
            description = "For a proof: trust only these agents, as `murmur version` shows them, separated by commas.")
    private @Nullable List<String> identities;

    @Option(names = "--root", paramLabel = "HEX", description = "For a proof: a trusted root that it must lead to.")
    private @Nullable String root;

    @Option(
            names = "--max-age",
            paramLabel = "TIME",
            description = "For a proof: count no older signature, such as 1h.")
    private @Nullable String maxAge;

    @Option(names = "--swarm", paramLabel = "NAME", description = "For a proof: the swarm.id that it must have.")
    private @Nullable String swarm;

    @Option(
            names = "--key",
            paramLabel = "KEY",
            description = "For a proof: the key that it must be about, of scope swarm.")
    private @Nullable String key;

    @Option(
            names = "--writers",
            paramLabel = "IDENTITIES",
            description = "With --key: the identities of the agents that own it.")
    private @Nullable String writers;

    @Option(
            names = "--value-file",
            paramLabel = "FILE",
            description = "For a proof: the key must be present, with exactly this file's bytes.")
    private @Nullable Path value;

    /** The only evidence in the JSON of a signed proof. */
    private record Enclosing(@Nullable String file) {}

    private record Refused(boolean verified, String reason) {}

    /** The options say that a proof is expected, and never the file: a proof must not pass for a certificate. */
    public boolean isWanted() {
        return Stream.<@Nullable Object>of(signers, identities, root, maxAge, swarm, key, writers, value)
                .anyMatch(Objects::nonNull);
    }

    /** Prints the report or the refusal, and returns the exit code. */
    public int verify(
            InputFile file, List<Bytes> authorities, List<RevocationList> revocations, boolean json, PrintWriter out) {
        ProofPolicy policy = policy(authorities, revocations);
        String expectedKey = expectedKey();
        try {
            ProofReport report = report(file.head(SignedProof.FILE_BYTES_MAX + 1), policy);
            NotProvedException.unless(
                    expectedKey == null
                            || (report.scope().equals("swarm")
                                    && report.keyBase64().equals(expectedKey)),
                    "the proof is about another key, or one with other --writers");
            if (value != null) {
                NotProvedException.unless(report.verdict().equals("present"), "the key is " + report.verdict());
                NotProvedException.unless(
                        hasValue(report, ApiCommand.content(value)),
                        "the key does not have this value; every byte counts, a final line feed too");
            }
            if (json) {
                out.println(Json.text(report));
            } else {
                ProofText.print(report, out);
            }
            return 0;
        } catch (NotProvedException e) {
            return refuse(e, json, out);
        }
    }

    /** Returns the whole key in Base64, or null if any will do. */
    private @Nullable String expectedKey() {
        List<Writer> owners = writers == null ? List.of() : identities("--writers", writers);
        if (owners.size() > (key == null ? 0 : OwnedName.WRITERS_MAX)) {
            throw Failure.misuse("--writers needs --key, and at most " + OwnedName.WRITERS_MAX + " identities");
        }
        byte[] name = key == null ? null : key.getBytes(StandardCharsets.UTF_8);
        return name == null
                ? null
                : Encodings.base64(
                        owners.isEmpty() ? name : OwnedName.of(owners, name).key());
    }

    private static List<Writer> identities(String option, String list) {
        return Stream.of(list.split(",", -1))
                .map(each -> parse(option, each, Writer::parse))
                .distinct()
                .toList();
    }

    static int refuse(NotProvedException refusal, boolean json, PrintWriter out) {
        String reason = Display.line(String.valueOf(refusal.getMessage()));
        out.println(json ? Json.text(new Refused(false, reason)) : "NOT PROVED: " + reason);
        return Failure.NEGATIVE;
    }

    private static ProofReport report(byte[] file, ProofPolicy policy) throws NotProvedException {
        NotProvedException.unless(file.length <= SignedProof.FILE_BYTES_MAX, "the file is too large to be a proof");
        byte[] signed = file;
        if (new String(file, StandardCharsets.ISO_8859_1).matches("(?s)[^!-~]*+\\{.*")) {
            try {
                String enclosed = Json.read(file, Enclosing.class).file();
                if (enclosed == null) {
                    return ProofReport.of(Json.readStrictly(file, ProofDocument.class), policy);
                }
                signed = enclosed.getBytes(StandardCharsets.UTF_8);
            } catch (JsonException e) {
                throw new NotProvedException(
                        "the file is damaged, or is for `murmur ledger verify` or `murmur aggregate verify`");
            }
        }
        return ProofReport.of(signed, policy, System.currentTimeMillis(), new VoteSignatures());
    }

    private static boolean hasValue(ProofReport report, byte[] bytes) {
        EntryDocument content = report.content();
        return content != null
                && (content.reference() != null
                        ? content.reference()
                                .equals(new Hasher()
                                        .value(bytes, 0, bytes.length)
                                        .hex())
                        : content.value() != null
                                ? Bytes.utf8(content.value()).equals(Bytes.of(bytes))
                                : Encodings.base64(bytes).equals(content.valueBase64()));
    }

    private ProofPolicy policy(List<Bytes> authorities, List<RevocationList> revocations) {
        List<Writer> trusted = identities == null ? List.of() : identities("--signer", String.join(",", identities));
        if (signers == null && trusted.isEmpty() && !authorities.isEmpty()) {
            throw Failure.misuse(SAY_SIGNERS);
        }
        int required = Objects.requireNonNullElse(signers, Math.max(1, trusted.size()));
        if (required < 1 || required > SignedProof.SIGNERS_MAX) {
            throw Failure.misuse("--signers must be 1 to " + SignedProof.SIGNERS_MAX);
        }
        Hash trustedRoot = root == null ? null : parse("--root", root, Hash::parse);
        Duration age = maxAge == null ? null : StepTimeout.duration("--max-age", maxAge);
        try {
            return new ProofPolicy(authorities, trusted, trustedRoot, required, age, swarm, revocations);
        } catch (IllegalArgumentException e) {
            throw Failure.misuse(e.getMessage()
                    + " with --authority or --signer. --root alone covers the entry, but no signer, time or swarm");
        }
    }

    static <T> T parse(String option, String text, Function<String, T> parser) {
        try {
            return parser.apply(text);
        } catch (IllegalArgumentException e) {
            throw Failure.misuse(option + ": " + e.getMessage());
        }
    }
}
