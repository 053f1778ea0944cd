package io.murmur.sim.run;

/**
 * The cost of disseminating updates along a tree.
 *
 * @param roundsUntilQuiet rounds from the first write to the last datagram that carried, offered or requested an entry;
 *     -1 if the run ended first
 * @param datagramsPerAgentUntilQuiet datagrams sent in those rounds, including lost ones
 * @param payloadsPerAgentUntilQuiet entries received in those rounds
 * @param datagramsMost the peak number of datagrams that one agent sent in a round
 * @param payloadsMost the same for datagrams with entries
 * @param throttled datagrams withheld because an agent had reached its limit
 * @param fanout the multicast's fan-out
 * @param bytesMost the peak number of bytes that one agent sent in a round, including packet headers
 */
public record Costs(
        long roundsUntilQuiet,
        double datagramsPerAgentUntilQuiet,
        double payloadsPerAgentUntilQuiet,
        int datagramsMost,
        int payloadsMost,
        long throttled,
        int fanout,
        int bytesMost) {}
