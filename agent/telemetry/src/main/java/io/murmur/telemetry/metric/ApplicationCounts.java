package io.murmur.telemetry.metric;

import io.murmur.schema.MurmurAttributes.DnsOutcome;
import io.murmur.schema.MurmurAttributes.HandlerOutcome;
import io.murmur.schema.MurmurAttributes.ServiceHealth;
import java.util.Map;

/**
 * Counts for the features that serve applications. An unused feature has an empty map, and exports no series.
 *
 * @param services the local services, by health
 * @param handlerRuns handler runs since startup
 * @param dnsAnswers DNS responses since startup
 */
public record ApplicationCounts(
        Map<ServiceHealth, Long> services, Map<HandlerOutcome, Long> handlerRuns, Map<DnsOutcome, Long> dnsAnswers) {
    static final ApplicationCounts NONE = new ApplicationCounts(Map.of(), Map.of(), Map.of());
}
