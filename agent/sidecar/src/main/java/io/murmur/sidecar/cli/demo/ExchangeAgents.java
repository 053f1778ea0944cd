package io.murmur.sidecar.cli.demo;

import io.murmur.ledger.api.Ledger;
import io.murmur.ledger.api.LedgerException;
import io.murmur.ledger.api.LedgerLimits;
import io.murmur.ledger.api.LedgerStatus;
import io.murmur.sidecar.cli.observe.Loopback;
import io.murmur.sidecar.run.Sidecar;
import java.io.IOException;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/** Nine agents in three zones, running in this process, with a three-shard ledger in a temporary directory. */
final class ExchangeAgents implements AutoCloseable {
    static final List<String> NAMES = LocalAgents.NAMES.subList(0, 9);
    static final int SHARDS = 3;

    private final List<String> addresses = freeAddresses();
    private final LocalAgents agents = new LocalAgents("murmur-exchange");

    ExchangeAgents() throws IOException {}

    /** Finds a port for each agent, used for both gossip (UDP) and the ledger (TCP). */
    private static List<String> freeAddresses() throws IOException {
        Set<String> addresses = new LinkedHashSet<>();
        while (addresses.size() < NAMES.size()) {
            addresses.add(LocalAgents.HOST + ":" + Loopback.freePort());
        }
        return List.copyOf(addresses);
    }

    /** Starts an agent, or restarts it from its data directory. */
    void start(String name) throws IOException, InterruptedException {
        int number = NAMES.indexOf(name);
        String address = addresses.get(number);
        String yaml =
                """
                agent: {name: %s, zone: zone-%s, bind: "%s", join: ["%s", "%s"]}
                api: {enabled: false}
                ledger: {bind: "%s", founders: %s, shards: %s}
                """.formatted(name, number % 3, address, addresses.get(0), addresses.get(1), address, NAMES, SHARDS);
        agents.start(name, yaml, Map.of());
    }

    /** Waits until the ledger is founded and every shard responds. */
    void awaitLeaders() throws InterruptedException, ExecutionException {
        long deadline = System.nanoTime() + LedgerLimits.DEADLINE_MAX.toNanos();
        while (ledger().status().ledger().isEmpty() && System.nanoTime() - deadline < 0) {
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(50));
        }
        ledger().within(LedgerLimits.DEADLINE_MAX).list("", "", 1).get();
    }

    /** Stops an agent without notifying the others. */
    void stop(String name) {
        agents.stop(name);
    }

    /** Returns the name of a shard's current leader. */
    Optional<String> leader(int shard) {
        return agents.running().stream()
                .flatMap(agent -> ledger(agent).status().shards().stream())
                .filter(one -> one.shard() == shard && one.part() == LedgerStatus.Part.LEADER)
                .map(LedgerStatus.OfShard::leader)
                .findAny();
    }

    /** Returns the ledger through any running agent. */
    Ledger ledger() {
        return agents.running().stream()
                .findFirst()
                .map(ExchangeAgents::ledger)
                .orElseThrow(() -> new LedgerException(LedgerException.Reason.UNAVAILABLE, "no agent is running"));
    }

    private static Ledger ledger(Sidecar agent) {
        return Objects.requireNonNull(agent.ledger()).ledger();
    }

    @Override
    public void close() {
        agents.close();
    }
}
