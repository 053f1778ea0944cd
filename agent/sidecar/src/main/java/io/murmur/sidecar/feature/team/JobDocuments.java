package io.murmur.sidecar.feature.team;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** The JSON documents of teams and their jobs. */
public final class JobDocuments {
    private JobDocuments() {}

    /**
     * The teams, and their jobs.
     *
     * @param teams sorted by name
     * @param jobs sorted by team and name, up to `limit`
     * @param gateways the names of the gateways that responded
     * @param missing those of the others, whose jobs and requests are not included
     */
    public record JobsDocument(
            List<TeamDocument> teams, List<JobDocument> jobs, List<String> gateways, List<String> missing) {}

    /**
     * A team, and what it uses as of the last seconds.
     *
     * @param team its name
     * @param tokens the number of its valid join tokens
     * @param jobs the number of its connected jobs
     * @param quota the bytes that it may have in gossip, and again in the ledger
     * @param requests its requests since each gateway started
     * @param refusals those that met one of its limits
     * @param usage absent if it could not be measured
     */
    public record TeamDocument(
            String team,
            int tokens,
            int jobs,
            long quota,
            long requests,
            long refusals,
            @Nullable UsageDocument usage) {}

    /**
     * What a team has stored.
     *
     * @param bytes in gossip, including recently deleted keys
     * @param counters its counters
     * @param ledgerBytes in the ledger; absent, like the others below, if that is unavailable
     * @param sessions its open sessions
     * @param locks the permits that it holds or awaits
     */
    public record UsageDocument(
            long bytes,
            long counters,
            @Nullable Long ledgerBytes,
            @Nullable Long sessions,
            @Nullable Long locks) {}

    /**
     * A job that is connected to a gateway.
     *
     * @param team its team
     * @param job its name, which is only its own word
     * @param tokenId the id of its join token
     * @param gateway the name of its gateway
     * @param address the source of its connection
     * @param sinceMillis when it connected to that gateway, in milliseconds since 1970
     * @param connections its open connections
     */
    public record JobDocument(
            String team,
            String job,
            String tokenId,
            String gateway,
            String address,
            long sinceMillis,
            int connections) {}

    /**
     * The result of a stop.
     *
     * @param tokens the number of join tokens deleted
     * @param jobs the number of jobs stopped
     * @param purged the number of entries, ledger keys and sessions deleted
     * @param more whether a purge has more to delete; repeat the request
     * @param missing the gateways that did not respond. They stop a team's jobs when they learn of its deleted tokens
     */
    public record StoppedDocument(int tokens, int jobs, int purged, boolean more, List<String> missing) {}
}
