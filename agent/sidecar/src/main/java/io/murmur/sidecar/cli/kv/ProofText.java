package io.murmur.sidecar.cli.kv;

import io.murmur.config.text.Formats;
import io.murmur.protocol.state.OwnedName;
import io.murmur.sidecar.api.http.Encodings;
import io.murmur.sidecar.cli.base.Display;
import io.murmur.sidecar.feature.kv.EntryDocuments.EntryDocument;
import io.murmur.sidecar.feature.proof.ProofReport;
import io.murmur.sidecar.trust.proof.ProofPolicy;
import java.io.PrintWriter;
import java.util.Base64;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Prints what a proof says. */
final class ProofText {
    private ProofText() {}

    static String verdict(String verdict, @Nullable EntryDocument content) {
        if (content != null && content.reference() != null && verdict.equals("present")) {
            return "present, " + content.referenceBytes() + " bytes with the hash " + content.reference();
        }
        return content == null || !verdict.equals("present") ? verdict : "present = " + content.content();
    }

    /** Prints the only agents that may write a key, if it is owned. */
    static void printWriters(byte[] key, PrintWriter out) {
        OwnedName owned = OwnedName.read(key);
        if (owned != null) {
            owned.writers().forEach(writer -> out.println("writer " + writer.hex()));
        }
    }

    static void print(ProofReport report, PrintWriter out) {
        byte[] key = Base64.getDecoder().decode(report.keyBase64());
        OwnedName owned = OwnedName.read(key);
        EntryDocument content = report.content();
        // an owned key has its own label, so that it cannot pass for the ordinary key of that name
        out.println(
                (owned == null ? "key    " : "owned  ") + Encodings.displayBytes(owned == null ? key : owned.name()));
        printWriters(key, out);
        if (!report.scope().equals("swarm")) {
            out.println("scope  " + report.scope());
        }
        out.println(verdict(report.verdict(), content));
        if (content != null) {
            out.println("entry  written " + Formats.time(content.writtenMillis())
                    + (report.writer() == null
                            ? ", without its owner's signature"
                            : ", signed by its owner " + report.writer()));
        }
        if (report.root() != null) {
            out.println("root   " + report.root());
        }
        if (report.swarm() != null) {
            out.println("swarm  " + Display.line(report.swarm()));
        }
        for (ProofPolicy.Signer signer : report.signers()) {
            out.println("signer " + signer.identity() + " at " + Formats.time(signer.signedMillis())
                    + (signer.name() == null ? "" : " " + Display.line(signer.name())));
            List<String> issuers = signer.issuerIds();
            if (issuers != null) {
                out.println("       passport from "
                        + (issuers.isEmpty() ? "the authority" : "issuer " + String.join(", before that ", issuers)));
            }
        }
        conclude(report, out);
    }

    private static void conclude(ProofReport report, PrintWriter out) {
        int signers = report.signers().size();
        if (signers > 0) {
            out.println("verified: " + (signers == 1 ? "1 agent signed that it" : signers + " agents signed that they")
                    + " held this");
            out.println("This does not prove that no newer write existed elsewhere.");
            out.println(
                    report.revocationsMillis() == null
                            ? VerifyProof.UNCHECKED
                            : "None of them is excluded by the revocations of "
                                    + Formats.time(report.revocationsMillis()) + ".");
            if (Boolean.TRUE.equals(report.revocationsPartial())) {
                out.println(VerifyProof.PARTIAL);
            }
        } else if (report.root() != null) {
            out.println("verified: the trusted root holds this");
            out.println("This does not prove when that root was current, or that an entry had not expired.");
        } else {
            out.println("verified: a trusted agent wrote this entry");
            out.println("This does not prove that it is the latest, or that any other agent received it.");
        }
    }
}
