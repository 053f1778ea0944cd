package io.murmur.sim.run;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * The cost of disseminating updates along a tree.
 *
 * @param roundsUntilQuiet rounds from the first write to the last datagram that carried, offered or requested an entry;
 *     -1 if the run ended first
 * @param datagramsPerAgentUntilQuiet datagrams sent in those rounds, including lost ones
 * @param payloadsPerAgentUntilQuiet entries received in those rounds
 * @param datagramsMost the peak number of datagrams that one agent sent in a round
 * @param payloadsMost the same for datagrams with entries
 * @param bytesMost the peak number of bytes that one agent sent in a round, including packet headers
 * @param throttled datagrams withheld because an agent had reached its limit
 * @param fanout the multicast's fan-out
 */
public record Costs(
        long roundsUntilQuiet,
        double datagramsPerAgentUntilQuiet,
        double payloadsPerAgentUntilQuiet,
        @JsonProperty("datagramsPerAgentAndRoundMost") int datagramsMost,
        @JsonProperty("payloadsPerAgentAndRoundMost") int payloadsMost,
        @JsonProperty("bytesPerAgentAndRoundMost") int bytesMost,
        @JsonProperty("datagramsThrottled") long throttled,
        @JsonIgnore int fanout) {}
