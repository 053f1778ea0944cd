package io.murmur.sidecar.feature.aggregate;

import io.murmur.hierarchical.query.aggregate.Definition;
import io.murmur.sidecar.api.gather.CoverageDocuments.CoverageDocument;
import java.math.BigDecimal;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The JSON documents for aggregates. */
public final class AggregateDocuments {
    private AggregateDocuments() {}

    /**
     * The swarm's aggregates.
     *
     * @param aggregates in the order of their names
     */
    public record AggregatesDocument(List<AggregateDefinitionDocument> aggregates) {}

    /**
     * The definition of an aggregate.
     *
     * @param name the name under which agents report
     * @param shape {@code plain}, {@code top:K}, {@code histogram}, {@code distinct} or {@code text}
     * @param publish whether the leader of a tree writes the figures into an entry
     */
    public record AggregateDefinitionDocument(String name, String shape, boolean publish) {
        static AggregateDefinitionDocument of(Definition definition) {
            return new AggregateDefinitionDocument(
                    definition.name(), definition.shape().toString(), definition.publish());
        }
    }

    /**
     * An aggregate of the live agents.
     *
     * @param definition what is computed
     * @param figures the result; absent only in a watch, after the aggregate was deleted
     * @param coverage whom the figures cover, and their age; absent if they are
     * @param proof the signed figures and the chain from an agent's value to them, in Base64; only if requested
     */
    public record AggregateDocument(
            AggregateDefinitionDocument definition,
            @Nullable AggregateFiguresDocument figures,
            @Nullable CoverageDocument coverage,
            @Nullable String proof) {}

    /**
     * The figures of an aggregate. Numbers have up to six decimal places, and a sum may have more digits than a double.
     *
     * @param count the number of agents that report a value
     * @param sum the exact sum; absent for texts
     * @param mean rounded to six decimal places; absent for texts, and if no agent reports
     * @param min the lowest number; absent if the mean is
     * @param max the highest number; absent if the mean is
     * @param quantiles only with {@code histogram}; empty if no agent reports
     * @param top the highest numbers, highest first; only with {@code top:K}
     * @param distinct the number of different values; only with {@code distinct} and {@code text}
     * @param error a fraction: the bound on the error of the quantiles, or the standard error of the distinct count; 0 if
     *     all figures are exact
     */
    public record AggregateFiguresDocument(
            int count,
            @Nullable BigDecimal sum,
            @Nullable BigDecimal mean,
            @Nullable BigDecimal min,
            @Nullable BigDecimal max,
            @Nullable List<QuantileDocument> quantiles,
            @Nullable List<TopValueDocument> top,
            @Nullable Long distinct,
            double error) {}

    /**
     * An estimate of the lowest number that a fraction of the agents do not exceed.
     *
     * @param quantile the fraction, from 0 to 1
     * @param value the estimate
     */
    public record QuantileDocument(double quantile, BigDecimal value) {}

    /**
     * One of the highest numbers.
     *
     * @param id its agent's id, 16 hexadecimal digits
     * @param name its agent's name; absent if its group did not respond, and in published figures unless it is in
     *     this agent's group
     * @param value the number
     */
    public record TopValueDocument(String id, @Nullable String name, BigDecimal value) {}

    /**
     * The values that this agent reports.
     *
     * @param values in the order of their names
     */
    public record ReportedValuesDocument(List<ReportedValueDocument> values) {}

    /**
     * A value that this agent reports.
     *
     * @param name its name
     * @param value the number; absent for a text, of which the agent keeps only a hash
     */
    public record ReportedValueDocument(
            String name, @Nullable BigDecimal value) {}
}
