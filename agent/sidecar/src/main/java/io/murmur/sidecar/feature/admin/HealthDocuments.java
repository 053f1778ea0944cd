package io.murmur.sidecar.feature.admin;

import static io.murmur.sidecar.api.http.Encodings.lower;

import io.murmur.sidecar.os.health.Troubles.Report;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The JSON documents for the agent's health and version. */
public final class HealthDocuments {
    private HealthDocuments() {}

    /**
     * The agent's health.
     *
     * @param live true until the agent has left the swarm
     * @param ready whether it has joined the swarm, has synchronised with it, and can serve requests
     * @param lifecycle {@code new}, {@code joining}, {@code ready}, {@code silent}, {@code leaving} or {@code left}
     * @param members the number of live agents that it knows, including itself
     * @param entries the number of entries that it stores
     * @param root the hash of the state that it shares with its group
     * @param swarmRoot the hash of the state that the whole swarm shares
     * @param status {@code ok}, or {@code degraded} while there is any trouble
     * @param troubles the agent's current health problems
     * @param provenSenders whether it accepts only datagrams that prove their sender: {@code security.envelopeMin} is 3
     * @param progress what the agent is waiting for, while it is {@code joining}
     * @param missingValues the number of large values that it should store and lacks, including those that it is
     *     fetching
     * @param writeLagMillis how long the other agents take to apply this one's writes; absent unless it has just written
     *     many
     */
    public record HealthDocument(
            boolean live,
            boolean ready,
            String lifecycle,
            int members,
            int entries,
            String root,
            String swarmRoot,
            String status,
            List<TroubleDocument> troubles,
            boolean provenSenders,
            @Nullable String progress,
            int missingValues,
            @Nullable Long writeLagMillis) {
        /** How {@code progress} begins once the agent has found its swarm. */
        public static final String SYNCHRONISING = "synchronising with its peers";

        /** The {@code progress} of an agent whose join a member has deferred. */
        public static final String WAITING = "waiting for a busy swarm to admit it";
    }

    /**
     * A health problem of the agent.
     *
     * @param trouble the kind of problem, such as {@code store}, {@code clock}, {@code identity}, {@code memory},
     *     {@code key}, {@code seeds} or {@code address}
     * @param reason a human-readable explanation
     */
    public record TroubleDocument(String trouble, String reason) {
        static TroubleDocument of(Report report) {
            return new TroubleDocument(lower(report.trouble()), report.reason());
        }
    }

    /**
     * The agent's identity and version.
     *
     * @param version the old name of {@code release}
     * @param agent the old name of {@code agentId}
     * @param name the old name of {@code agentName}
     * @param address its gossip address
     * @param incarnation increases when the agent restarts or refutes a suspicion
     * @param identity identifies the agent as the writer of an owned key: 32 hexadecimal digits, starting with its id
     * @param release the Murmur version
     * @param agentId the agent's id, 16 hexadecimal digits
     * @param agentName the name chosen by its operator
     */
    public record VersionDocument(
            String version,
            String agent,
            String name,
            String address,
            long incarnation,
            String identity,
            String release,
            String agentId,
            String agentName) {}
}
