package io.murmur.sidecar.feature.team;

import io.murmur.protocol.call.CallOutcome;
import io.murmur.protocol.host.Event;
import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.Kind;
import io.murmur.protocol.state.Scope;
import io.murmur.protocol.wire.Bytes;
import io.murmur.sidecar.api.AgentCalls;
import io.murmur.sidecar.api.http.ApiException;
import io.murmur.sidecar.api.http.Encodings;
import io.murmur.sidecar.api.http.Problem;
import io.murmur.sidecar.api.http.ProblemKind;
import io.murmur.sidecar.feature.call.OpenCalls;
import io.murmur.sidecar.feature.call.Workers;
import io.murmur.sidecar.feature.gateway.Gateway;
import io.murmur.sidecar.feature.gateway.GatewayDirectory;
import io.murmur.sidecar.host.node.Durability;
import io.murmur.sidecar.host.node.Node;
import io.murmur.sidecar.host.node.Observer;
import io.murmur.sidecar.os.process.TaskThreads;
import io.murmur.sidecar.trust.access.Team;
import io.murmur.sidecar.trust.security.LruMap;
import io.murmur.telemetry.FeatureSignals;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Makes a job's writes outlast its gateway. Each is acknowledged once a peer has saved it too, and is announced to the
 * other gateways, so that the job reads it wherever it continues. Add it as an observer before the agent starts.
 * Thread-safe.
 */
public final class Copies implements Observer {
    private static final String SERVICE = "murmur/gateway-writes";
    private static final Duration ANNOUNCE_TIMEOUT = Duration.ofSeconds(2);

    /** More than a team's jobs can have running. Writes of others under its prefix can accumulate. */
    private static final int UNCONFIRMED_MAX = 16_384;

    private final Map<String, Pending> byTeam = new ConcurrentHashMap<>();
    /** The gateways with an announcement under way, and whether a write has followed it. */
    private final Map<Long, Boolean> announcing = new ConcurrentHashMap<>();

    private volatile @Nullable Started started;

    private record Started(Node node, OpenCalls calls, GatewayDirectory directory, Gateway gateway) {}

    /** One team's writes, so that its large values hold up no other team. Concurrent ones share a confirmation. */
    final class Pending {
        private final Map<Hash, Entry> entries = Collections.synchronizedMap(new LruMap<>(UNCONFIRMED_MAX));
        private final SharedRun<Boolean> confirmation = new SharedRun<>(() -> confirm(entries));

        /** Blocks until the team's writes so far have their copies. */
        void await() throws ApiException {
            var _ = confirmation.get();
        }
    }

    void start(Node node, OpenCalls calls, Workers workers, GatewayDirectory directory, Gateway gateway) {
        started = new Started(node, calls, directory, gateway);
        // Any call names recent writes. A stopping agent waits until its successes are delivered, and these never end.
        workers.serve(
                SERVICE,
                (_, respond) ->
                        respond.accept(gateway.isStopping() ? CallOutcome.NOT_SERVED : CallOutcome.OK, Bytes.NONE));
    }

    /** Must precede the write. */
    Pending of(String team) throws ApiException {
        if (Objects.requireNonNull(started).gateway.mayBeCutOff()) {
            throw new ApiException(ProblemKind.LEAVING, "the job's gateway has just lost all its peers; retry");
        }
        return byTeam.computeIfAbsent(team, _ -> new Pending());
    }

    @Override
    public void event(Event event) {
        if (!byTeam.isEmpty()
                && event instanceof Event.EntryWritten written
                && written.entry().scope() == Scope.SWARM) {
            Pending pending = byTeam.get(Team.of(written.entry()));
            if (pending != null) {
                pending.entries.put(written.entry().key(), written.entry());
            }
        }
    }

    private boolean confirm(Map<Hash, Entry> unconfirmed) throws ApiException {
        Started agent = Objects.requireNonNull(started);
        List<Entry> entries = List.of(unconfirmed.values().toArray(new Entry[0]));
        announce(agent);
        if (!entries.isEmpty() && (agent.gateway.hasPeer() || agent.gateway.mayBeCutOff())) {
            long bytes = entries.stream()
                    .mapToLong(each -> each.kind() == Kind.REFERENCE ? each.referenceBytes() : 0)
                    .sum();
            int copies = AgentCalls.awaitWrite(
                    agent.node.awaitCopies(entries, 2, Durability.timeout(bytes).toNanos()), bytes);
            if (copies < 2) {
                agent.gateway.onUncopied();
                throw new ApiException(Problem.copies(copies, 2));
            }
        }
        entries.forEach(entry -> unconfirmed.remove(entry.key(), entry));
        return true;
    }

    /** Nothing waits for these calls, and a gateway that does not respond has only one at a time. */
    private void announce(Started agent) {
        for (GatewayDirectory.Listing other : agent.directory.serving()) {
            if (other.id() != agent.node.self().id() && !announcing.merge(other.id(), false, (_, _) -> true)) {
                announce(agent, other.id());
            }
        }
    }

    private void announce(Started agent, long gateway) {
        try {
            var _ = agent.calls
                    .call(SERVICE, Encodings.hex(gateway), Bytes.NONE, ANNOUNCE_TIMEOUT, FeatureSignals.NONE)
                    .whenCompleteAsync(
                            (_, _) -> {
                                if (announcing.computeIfPresent(gateway, (_, behind) -> behind ? false : null)
                                        != null) {
                                    announce(agent, gateway);
                                }
                            },
                            TaskThreads::start);
        } catch (ApiException e) {
            announcing.remove(gateway); // this agent is stopping, and hands its writes over
        }
    }
}
