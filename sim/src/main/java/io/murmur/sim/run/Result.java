package io.murmur.sim.run;

import static com.fasterxml.jackson.annotation.JsonInclude.Include.NON_EMPTY;
import static com.fasterxml.jackson.annotation.JsonInclude.Include.NON_NULL;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import com.fasterxml.jackson.databind.annotation.JsonSerialize;
import com.fasterxml.jackson.databind.ser.std.ToStringSerializer;
import io.murmur.sim.check.Coverage;
import io.murmur.sim.check.Violation;
import io.murmur.sim.engine.TimingKind;
import io.murmur.sim.load.LoadSample;
import io.murmur.sim.operation.OperationSummary;
import io.murmur.sim.program.ProgramSummary;
import io.murmur.sim.signal.TracingResult;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The result of a run. Its components, in this order, are the fields of the JSON result.
 *
 * @param scenario the scenario's name
 * @param agents the number of initial agents
 * @param places the maximum number of agents, including those that joined later
 * @param fanout contacts per round; 0 if the agents tune it
 * @param loss the initial fraction of datagrams lost
 * @param rounds the rounds that the slowest update took to reach fractions of the live agents
 * @param nanos the same in nanoseconds; -1 in lockstep timing
 * @param updates the distribution of rounds over all updates
 * @param elapsedRounds the length of the run in rounds
 * @param datagramsPerAgent datagrams sent since the first write, including lost ones
 * @param payloadsPerAgent entries received since the first write
 * @param bytesPerAgent the size of those datagrams, without IP and UDP headers
 * @param greetingsPerAgent how many of those datagrams were greetings, which establish pair keys
 * @param greetingBytesPerAgent their size
 * @param heapBytesPerAgent the heap used by agents, their state, rosters and timers: live heap after a final
 *     collection, less the heap before the swarm was created and the buffers for datagrams in flight; 0 if it was
 *     not measured
 * @param mailBytesPerAgent the peak size of the buffers for datagrams in flight
 * @param events the number of inputs processed: datagrams, timers and commands
 * @param cpuNanosPerEvent CPU time of all threads per input, including spinning at barriers
 * @param wallSeconds wall-clock time from the first write to the last round
 * @param totalSeconds wall-clock time of the entire run
 * @param swarmSeconds the simulated time of {@code elapsedRounds}
 * @param total the length of the entire run
 * @param runHash a fingerprint of every agent's inputs and final state
 * @param costs the cost of dissemination along the tree, including the rounds after the last update reached all agents;
 *     null in a flat swarm
 * @param growth the cost of forming the tree; null if the scenario has no expectation about groups
 * @param aftermath the outcome of faults and writes
 * @param load the load of the machines in each second; empty if there are none
 * @param availability what the load cost the swarm; null if there are no machines
 * @param operations the results of gathers, lookups and measurements
 * @param program what the agents' programs did; null if there were none
 * @param tracing the tracing outcome of every operation
 * @param coverage what the checks of the invariants covered
 * @param checkSeconds the wall-clock time that went into checking invariants and expectations
 * @param violations the violated invariants and expectations
 */
public record Result(
        String scenario,
        int agents,
        int places,
        int fanout,
        TimingKind timing,
        double loss,
        @JsonUnwrapped Options options,
        Reach rounds,
        @JsonProperty("millis") Reach nanos,
        Updates updates,
        long elapsedRounds,
        double datagramsPerAgent,
        double payloadsPerAgent,
        double bytesPerAgent,
        double greetingsPerAgent,
        double greetingBytesPerAgent,
        double heapBytesPerAgent,
        double mailBytesPerAgent,
        long events,
        double cpuNanosPerEvent,
        double wallSeconds,
        double totalSeconds,
        double swarmSeconds,
        @JsonUnwrapped RunTimes total,
        long runHash,
        @JsonUnwrapped @Nullable Costs costs,
        @JsonUnwrapped @Nullable Growth growth,
        @JsonUnwrapped FaultSummary aftermath,
        @JsonInclude(NON_EMPTY) List<LoadSample> load,
        @JsonInclude(NON_NULL) @Nullable Availability availability,
        @JsonUnwrapped OperationSummary operations,
        @JsonInclude(NON_NULL) @Nullable ProgramSummary program,
        TracingResult tracing,
        Coverage coverage,
        double checkSeconds,

        @JsonSerialize(contentUsing = ToStringSerializer.class)
        List<Violation> violations) {
    /** Returns whether every invariant and expectation held. */
    public boolean passed() {
        return violations.isEmpty();
    }
}
