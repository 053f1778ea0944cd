package io.murmur.client.aggregate;

import com.fasterxml.jackson.databind.JsonNode;
import io.murmur.client.common.Coverage;
import io.murmur.client.internal.Json;
import java.math.BigDecimal;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The figures of an aggregate. Check the coverage before you act on them.
 *
 * @param exists false only in a watch, after the aggregate was deleted
 * @param count the number of agents that report a value
 * @param sum the exact sum; zero for texts
 * @param mean empty for texts, and if no agent reports
 * @param min the lowest number; empty if the mean is
 * @param max the highest number; empty if the mean is
 * @param quantiles the estimates by fraction, such as 0.99; only with {@code histogram}
 * @param top the highest numbers, highest first; only with {@code top:K}
 * @param distinct the number of different values; only with {@code distinct} and {@code text}
 * @param error the relative error of the quantiles or of the distinct count
 * @param coverage the agents that the figures cover, and their age
 */
public record Aggregate(
        boolean exists,
        int count,
        BigDecimal sum,
        Optional<BigDecimal> mean,
        Optional<BigDecimal> min,
        Optional<BigDecimal> max,
        Map<Double, BigDecimal> quantiles,
        List<Top> top,
        long distinct,
        double error,
        Coverage coverage) {

    /**
     * One of the highest numbers.
     *
     * @param agent its agent's id
     * @param agentName its agent's name; empty if it is unknown
     * @param value the number
     */
    public record Top(String agent, String agentName, BigDecimal value) {}

    static Aggregate of(JsonNode document) {
        JsonNode figures = document.path("figures");
        Map<Double, BigDecimal> quantiles = new TreeMap<>();
        figures.path("quantiles")
                .forEach(one -> quantiles.put(
                        one.path("quantile").asDouble(), one.path("value").decimalValue()));
        return new Aggregate(
                figures.isObject(),
                figures.path("count").asInt(),
                figures.path("sum").decimalValue(),
                Json.optional(figures.path("mean")).map(JsonNode::decimalValue),
                Json.optional(figures.path("min")).map(JsonNode::decimalValue),
                Json.optional(figures.path("max")).map(JsonNode::decimalValue),
                Collections.unmodifiableMap(quantiles),
                Json.list(
                        figures.path("top"),
                        one -> new Top(
                                one.path("id").asText(),
                                one.path("name").asText(),
                                one.path("value").decimalValue())),
                figures.path("distinct").asLong(),
                figures.path("error").asDouble(),
                Json.coverage(document));
    }
}
