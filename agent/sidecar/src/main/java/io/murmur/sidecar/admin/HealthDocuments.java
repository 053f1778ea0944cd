package io.murmur.sidecar.admin;

import static io.murmur.sidecar.http.Documents.lower;

import io.murmur.sidecar.health.Troubles.Report;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The JSON documents about the agent's health and version. */
public final class HealthDocuments {
    private HealthDocuments() {}

    /**
     * How the agent is.
     *
     * @param live whether it has not left
     * @param ready whether it is a member of the swarm and can do what it is asked
     * @param lifecycle {@code new}, {@code joining}, {@code ready}, {@code silent}, {@code leaving} or {@code left}
     * @param members how many live agents it knows, itself included
     * @param entries how many entries it holds
     * @param root the hash of all that it shares with its group
     * @param swarmRoot the hash of all that the whole swarm shares
     * @param status {@code ok}, or {@code degraded} while there is any trouble
     * @param troubles all that is wrong with the agent now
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
            List<TroubleDocument> troubles) {}

    /**
     * Something that is wrong with the agent.
     *
     * @param trouble {@code store}, {@code clock}, {@code identity}, {@code memory}, {@code key}, {@code seeds} or {@code
     *     address}
     * @param reason one sentence for operators
     */
    public record TroubleDocument(String trouble, String reason) {
        static TroubleDocument of(Report report) {
            return new TroubleDocument(lower(report.trouble()), report.reason());
        }
    }

    /**
     * The agent that answers, and its version.
     *
     * @param version of Murmur
     * @param agent its id: 16 hexadecimal digits
     * @param name chosen by its operator
     * @param address for the datagrams of other agents
     * @param incarnation grows when the agent restarts or refutes a suspicion
     * @param identity what keys with writers name it by: 32 hexadecimal digits, of which the first 16 are its id; earlier
     *     releases do not tell it
     */
    public record VersionDocument(
            String version,
            String agent,
            String name,
            String address,
            long incarnation,
            @Nullable String identity) {}
}
