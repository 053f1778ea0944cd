package io.murmur.telemetry.metric;

import io.murmur.schema.MurmurAttributes.DnsOutcome;
import io.murmur.schema.MurmurAttributes.HandlerOutcome;
import io.murmur.schema.MurmurAttributes.ServiceHealth;
import java.util.Map;

/**
 * What an agent does for applications. A map is empty if the agent does not use that part, and then it costs no series.
 *
 * @param services the services beside the agent
 * @param handlerRuns the commands of handlers since the start
 * @param dnsAnswers the answers of DNS since the start
 */
public record ApplicationCounts(
        Map<ServiceHealth, Long> services, Map<HandlerOutcome, Long> handlerRuns, Map<DnsOutcome, Long> dnsAnswers) {
    static final ApplicationCounts NONE = new ApplicationCounts(Map.of(), Map.of(), Map.of());
}
