package io.murmur.sidecar.feature.aggregate;

import io.murmur.hierarchical.query.aggregate.Definition;
import io.murmur.hierarchical.query.aggregate.ReadingProof;
import io.murmur.hierarchical.query.aggregate.Step;
import io.murmur.hierarchical.query.aggregate.Total;
import io.murmur.hierarchical.query.aggregate.TotalVerifier;
import io.murmur.hierarchical.query.aggregate.TotalVerifier.Verdict;
import io.murmur.hierarchical.query.gather.question.Fields;
import io.murmur.hierarchical.query.summary.Reading;
import io.murmur.hierarchical.query.summary.Sample;
import io.murmur.hierarchical.query.summary.Shape;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.wire.Bytes;
import io.murmur.protocol.wire.RecordReader;
import io.murmur.protocol.wire.RecordWriter;
import io.murmur.sidecar.api.gather.CoverageDocuments.CoverageDocument;
import io.murmur.sidecar.api.http.Encodings;
import io.murmur.sidecar.feature.aggregate.AggregateDocuments.AggregateDefinitionDocument;
import io.murmur.sidecar.feature.aggregate.AggregateDocuments.AggregateDocument;
import io.murmur.sidecar.feature.aggregate.AggregateDocuments.AggregateFiguresDocument;
import io.murmur.sidecar.feature.aggregate.AggregateDocuments.QuantileDocument;
import io.murmur.sidecar.trust.security.OwnerKey;
import io.murmur.sidecar.trust.security.SealVerifier;
import io.murmur.sidecar.trust.security.VoteSignatures;
import java.math.BigDecimal;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Verifies a response that has a proof, offline: the signatures, the chain, and that its figures are the signed ones. */
public final class AggregateProofCheck {
    /** The fields of a document that no signature covers. */
    public static final List<String> UNSIGNED = List.of(
            "definition.publish",
            "figures.top.name",
            "coverage.scope",
            "coverage.groups",
            "coverage.missingGroups",
            "coverage.missingAgents",
            "coverage.partial",
            "coverage.reason",
            "coverage.ageMillis");

    private static final int FORMAT = 1;
    private static final String MALFORMED = "the proof is damaged, or has an unsupported format";

    private AggregateProofCheck() {}

    /**
     * The result of a check.
     *
     * @param reason why it failed; null if it did not
     * @param agent the id of the agent whose value is proven; null if the proof covers only the figures
     * @param value that agent's number; null for a text
     * @param steps from that agent's group upwards
     * @param name the name of the aggregate; null if the check failed
     * @param unverified the fields of the document that are not signed; null if the check failed
     */
    public record Finding(
            boolean verified,
            @Nullable String reason,
            @Nullable String agent,
            @Nullable BigDecimal value,
            List<Signed> steps,
            @Nullable String name,
            @Nullable List<String> unverified) {
        public static Finding rejected(String reason) {
            return new Finding(false, reason, null, null, List.of(), null, null);
        }

        /** Rejects a valid proof that is not of this aggregate. Null accepts any. */
        public Finding requireName(@Nullable String wanted) {
            return !verified || wanted == null || wanted.equals(name)
                    ? this
                    : rejected("the proof is of another aggregate");
        }
    }

    /** What one agent signed: that {@code count} of {@code agents} agents report, with this sum. */
    public record Signed(String signer, long millis, int agents, boolean partial, int count, BigDecimal sum) {
        private static Signed of(Step step) {
            return new Signed(
                    Encodings.hex(step.signer()),
                    step.millis(),
                    step.agents(),
                    step.partial(),
                    step.inputs().stats().count(),
                    Reading.decimal(step.inputs().stats().sum()));
        }
    }

    static String encode(Definition definition, Total total) {
        RecordWriter to = new RecordWriter().u8(FORMAT).text(definition.name());
        definition.shape().write(to);
        total.write(to);
        return Encodings.base64(to.toArray());
    }

    public static Finding check(AggregateDocument document) {
        if (document.proof() == null) {
            return Finding.rejected("the document has no proof; request one with --proof");
        }
        try {
            RecordReader from =
                    RecordReader.ofFormat(FORMAT, Bytes.of(Base64.getDecoder().decode(document.proof())));
            Definition definition = new Definition(Fields.text(from), Shape.read(from), false);
            Total total = Total.read(definition, from);
            return from.isComplete() ? check(document, definition, total) : Finding.rejected(MALFORMED);
        } catch (IllegalArgumentException e) {
            return Finding.rejected(MALFORMED);
        }
    }

    private static Finding check(AggregateDocument document, Definition definition, Total total) {
        Hasher hasher = new Hasher();
        VoteSignatures signatures = new VoteSignatures();
        TotalVerifier verifier = new TotalVerifier(
                definition,
                hasher,
                (statement, signer, seal) -> OwnerKey.isSeal(statement, signer, seal, signatures),
                new SealVerifier(hasher, 1));
        return switch (verifier.verify(total)) {
            case Verdict.Invalid(String reason) -> Finding.rejected(reason);
            case Verdict.Valid _
            when !states(document, definition, total) -> Finding.rejected("the document differs from what was signed");
            case Verdict.Valid(Sample proven) ->
                new Finding(
                        true,
                        null,
                        proven == null ? null : Encodings.hex(proven.agent()),
                        proven == null || proven.reading().text()
                                ? null
                                : Reading.decimal(proven.reading().value()),
                        steps(total).map(Signed::of).toList(),
                        definition.name(),
                        UNSIGNED);
        };
    }

    private static Stream<Step> steps(Total total) {
        ReadingProof proof = total.proof();
        return proof == null
                ? Stream.ofNullable(total.step())
                : proof.links().stream().map(ReadingProof.Link::step);
    }

    /** Returns whether a document has the signed name, figures and coverage. Agents' names are not signed. */
    private static boolean states(AggregateDocument document, Definition definition, Total total) {
        AggregateDefinitionDocument named = document.definition();
        AggregateFiguresDocument figures = document.figures();
        CoverageDocument coverage = document.coverage();
        Step last = Objects.requireNonNull(total.step());
        if (named == null || figures == null || coverage == null) {
            return false;
        }
        Map<String, String> names = new HashMap<>();
        present(figures.top()).filter(top -> top.name() != null).forEach(top -> names.put(top.id(), top.name()));
        List<Double> quantiles =
                present(figures.quantiles()).map(QuantileDocument::quantile).toList();
        return definition.name().equals(named.name())
                && definition.shape().toString().equals(named.shape())
                && quantiles.stream().allMatch(quantile -> quantile >= 0 && quantile <= 1)
                && figures.equals(Figures.of(total.summary(), quantiles, names))
                && coverage.agents() == last.agents()
                && (coverage.partial() || !last.partial());
    }

    /** Any field of a file may be null. */
    private static <T> Stream<T> present(@Nullable List<T> items) {
        return items == null ? Stream.empty() : items.stream().filter(Objects::nonNull);
    }
}
