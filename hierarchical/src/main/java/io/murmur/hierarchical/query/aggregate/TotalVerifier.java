package io.murmur.hierarchical.query.aggregate;

import io.murmur.hierarchical.query.facts.Facts;
import io.murmur.hierarchical.query.summary.Reading;
import io.murmur.hierarchical.query.summary.Sample;
import io.murmur.protocol.host.AgentContext;
import io.murmur.protocol.host.Verifier;
import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.Limits;
import io.murmur.protocol.wire.Bytes;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Checks a total's signature and its proof, without an agent. A valid proof shows that each signer counted the reading
 * once in the figures that it signed. It shows neither that the other inputs are true, nor that the signers were the
 * leaders.
 *
 * @param seals checks an agent's entry
 */
public record TotalVerifier(Definition definition, Hasher hasher, Signatures signatures, Verifier seals) {
    /** Checks what {@link Host#sign} returned at some agent. */
    @FunctionalInterface
    public interface Signatures {
        boolean isSigned(Hash statement, long signer, Bytes signature);
    }

    /** The result of a check. */
    public sealed interface Verdict {
        /** The total is signed. {@code proven} is the reading that its proof starts from, or null if it has no proof. */
        record Valid(@Nullable Sample proven) implements Verdict {}

        /** The total or its proof is false. {@code reason} is one line, without a full stop. */
        record Invalid(String reason) implements Verdict {}
    }

    /** Returns a verifier with an agent's own tools. */
    public static TotalVerifier of(Definition definition, AgentContext local) {
        return new TotalVerifier(
                definition,
                local.tools().hasher(),
                local.host()::isSigned,
                local.tools().verifier());
    }

    public Verdict verify(Total total) {
        Step top = total.step();
        if (top == null) {
            return new Verdict.Invalid("the total is not signed");
        }
        if (!top.summary().equals(Step.hash(total.summary(), hasher))
                || !top.inputs().stats().equals(total.summary().stats())) {
            return new Verdict.Invalid("the figures are not those that the last step signed");
        }
        ReadingProof proof = total.proof();
        if (proof == null) {
            String fault = fault(top);
            return fault == null ? new Verdict.Valid(null) : new Verdict.Invalid("the last step " + fault);
        }
        return !proof.links().isEmpty() && proof.links().getLast().step().equals(top)
                ? verify(proof)
                : new Verdict.Invalid("the proof does not end at the last step");
    }

    private Verdict verify(ReadingProof proof) {
        byte[] encoded = proof.entry().toArray();
        if (!(Entry.decode(encoded, 0, encoded.length, hasher, Limits.DEFAULT)
                instanceof Entry.Decoding.Decoded(Entry entry))) {
            return new Verdict.Invalid("the agent's entry is malformed");
        }
        Reading reading = Facts.of(List.of(entry)).get(entry.owner()).readings().get(definition.name());
        if (reading == null || !definition.shape().accepts(reading)) {
            return new Verdict.Invalid("the agent's entry has no value for " + definition.name());
        }
        if (!entry.isAuthorised() || !seals.genuine(entry)) {
            return new Verdict.Invalid("the agent's entry has an invalid signature");
        }
        SumNode node = SumNode.of(entry, reading);
        for (int i = 0; i < proof.links().size(); i++) {
            ReadingProof.Link link = proof.links().get(i);
            for (SumNode sibling : link.siblings()) {
                node = node.join(sibling, hasher);
            }
            String fault =
                    node.equals(link.step().inputs()) ? fault(link.step()) : "does not add up from the value below it";
            if (fault != null) {
                return new Verdict.Invalid("step " + (i + 1) + " " + fault);
            }
            node = link.step().leaf(definition, hasher);
        }
        return new Verdict.Valid(new Sample(entry.owner(), reading));
    }

    private @Nullable String fault(Step step) {
        if (step.inputs().stats().count() > step.agents()) {
            return "counts more values than agents";
        }
        boolean signed = signatures.isSigned(step.leaf(definition, hasher).hash(), step.signer(), step.signature());
        return signed ? null : "has an invalid signature";
    }

    /**
     * Returns a response as an input to the next step, or null unless the responder signed it for this many agents. An
     * invalid proof is dropped alone, so that it neither displaces the true one nor costs the responder's figures.
     *
     * @param proven the agent whose proof was requested, or 0
     */
    public @Nullable Total accept(Total response, long responder, int agents, long proven) {
        Step step = response.step();
        if (step == null || step.signer() != responder || step.agents() != agents) {
            return null;
        }
        boolean proves = proven != 0
                && response.proof() != null
                && verify(response) instanceof Verdict.Valid(Sample sample)
                && sample != null
                && sample.agent() == proven;
        Total input =
                Total.signed(response.summary(), step.leaf(definition, hasher), step, proves ? response.proof() : null);
        return proves || verify(input) instanceof Verdict.Valid ? input : null;
    }
}
