package io.murmur.sim.scenario;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.murmur.protocol.agent.Agent;
import io.murmur.protocol.agent.EntryDraft;
import io.murmur.protocol.agent.Outcome;
import io.murmur.protocol.expiry.Lifetime;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.Scope;
import io.murmur.protocol.wire.Bytes;
import io.murmur.sim.audit.ClientLog;
import io.murmur.sim.audit.DataAudit;
import io.murmur.sim.check.Removals;
import io.murmur.sim.check.Violation;
import io.murmur.sim.engine.Plans;
import io.murmur.sim.engine.Swarm;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The audit notices when a large value is not handed over, is not awaited, or is dropped. */
class HandoverAuditScenarioTest {
    private static final int EAGER = 20_000;
    private static final int ON_DEMAND = 40_000;
    private static final int NEWCOMER = 2;

    private final Scenario scenario = ScenarioReader.parse(
            "test", "test.yaml", "{agents: 2, places: 3, timing: network, settings: {eagerBytesMax: 30000}}");
    private final Removals removals = new Removals();
    private final ClientLog clients = new ClientLog();
    private boolean hearsReports = true;
    private final Swarm swarm = new Swarm(
            Plans.plain(
                    2,
                    3,
                    scenario.settings(),
                    null,
                    scenario.timing(),
                    1,
                    1,
                    3,
                    scenario.network().conditions(1)),
            (_, _) -> (agent, _, event) -> {
                if (hearsReports) {
                    removals.observe(agent, event);
                }
            });
    private final DataAudit audit = new DataAudit(scenario, swarm, removals, clients);

    @BeforeEach
    void settle() {
        run(10, () -> {});
    }

    @AfterEach
    void close() {
        swarm.close();
    }

    private void write(int bytes) {
        EntryDraft.LargeValue value = Objects.requireNonNull(swarm.store(0, Bytes.of(new byte[bytes])));
        Outcome outcome = swarm.write(0, new EntryDraft(Bytes.utf8("key"), value, Scope.SWARM, Lifetime.FOREVER));
        Entry entry = ((Outcome.Written) Objects.requireNonNull(outcome)).entry();
        clients.acknowledged(entry, 0, Lifetime.FOREVER, swarm.trueMillis());
        run(10, () -> {});
    }

    private void run(int rounds, Runnable fault) {
        for (int round = 0; round < rounds; round++) {
            swarm.advance();
            fault.run();
            audit.check(IntStream.range(0, swarm.capacity())
                    .filter(index ->
                            swarm.running(index) && !agent(index).lifecycle().leaving()));
            removals.clear();
        }
    }

    private Agent agent(int index) {
        return Objects.requireNonNull(swarm.agent(index));
    }

    private List<String> violated() {
        return audit.finish().stream().map(Violation::invariant).toList();
    }

    /** Lets the writer leave while its peer cannot take the value, for a reason that the scenario does not give. */
    private void leaveBesidePausedPeer() {
        write(ON_DEMAND);
        swarm.pause(1, false);
        swarm.leave(0);
        run(320, () -> {});
    }

    @Test
    void aCompleteHandoverPasses() {
        write(ON_DEMAND);
        swarm.leave(0);
        run(20, () -> {});

        assertEquals(List.of(), violated());
        assertEquals(List.of(), audit.limits());
    }

    @Test
    void leavingSilentlyWithTheOnlyCopyFails() {
        hearsReports = false;
        leaveBesidePausedPeer();

        assertEquals(List.of("a leaving agent hands over"), violated());
    }

    @Test
    void aReportFailsIfAPeerHadRoom() {
        leaveBesidePausedPeer();

        assertEquals(List.of("a handover succeeds"), violated());
    }

    @Test
    void aReportPassesIfNoPeerHadRoom() {
        swarm.limitStores(List.of(0, EAGER));
        write(ON_DEMAND);
        swarm.leave(0);
        run(320, () -> {});

        assertEquals(List.of(), violated());
    }

    @Test
    void turningReadyWithoutAnEagerValueFails() {
        write(EAGER);
        swarm.start(NEWCOMER, List.of(0));
        run(50, () -> {
            if (swarm.isReady(NEWCOMER)) {
                swarm.loseValues(NEWCOMER, _ -> true);
            }
        });

        assertEquals(List.of("ready includes large values"), violated());
    }

    @Test
    void droppingTheLastCopyOfAValueFails() {
        write(ON_DEMAND);
        run(1, () -> swarm.loseValues(0, _ -> true));

        assertEquals(List.of("no write is lost"), violated());
    }
}
