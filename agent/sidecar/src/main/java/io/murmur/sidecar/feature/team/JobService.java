package io.murmur.sidecar.feature.team;

import io.murmur.protocol.call.CallEvent.Received;
import io.murmur.protocol.call.CallOutcome;
import io.murmur.protocol.wire.Bytes;
import io.murmur.protocol.wire.RecordReader;
import io.murmur.protocol.wire.RecordWriter;
import io.murmur.sidecar.api.http.ApiException;
import io.murmur.sidecar.api.http.Encodings;
import io.murmur.sidecar.api.http.Json;
import io.murmur.sidecar.api.http.Paces;
import io.murmur.sidecar.feature.call.Workers;
import io.murmur.sidecar.feature.enrol.TeamTokens;
import io.murmur.sidecar.feature.gateway.ConnectedJob;
import io.murmur.sidecar.feature.gateway.ConnectedJobs;
import io.murmur.sidecar.feature.gateway.Gateway;
import io.murmur.sidecar.feature.ledger.LedgerPrefixes;
import io.murmur.sidecar.feature.team.JobDocuments.JobDocument;
import io.murmur.sidecar.feature.team.JobDocuments.JobsDocument;
import io.murmur.sidecar.feature.team.JobDocuments.StoppedDocument;
import io.murmur.sidecar.feature.team.JobDocuments.TeamDocument;
import io.murmur.sidecar.feature.team.JobDocuments.UsageDocument;
import io.murmur.sidecar.host.node.Node;
import io.murmur.sidecar.os.process.TaskThreads;
import io.murmur.sidecar.trust.access.Caller;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Tells other agents about this gateway's jobs, and stops them. Any member may ask. Thread-safe. */
public final class JobService implements Workers.BuiltIn {
    static final String NAME = "murmur/jobs";

    /** Measuring reads all of a team's ledger keys, and several pages may ask. */
    private static final Duration USAGE_AGE = Duration.ofSeconds(2);

    private final Node node;
    private final Gateway gateway;
    private final TeamTokens tokens;
    private final Quotas quotas;
    private final Paces paces;
    private final Purge purge;
    private CompletableFuture<List<TeamDocument>> measuring = CompletableFuture.completedFuture(List.of());

    enum Action {
        LIST,
        /** Lists, with each team's usage. */
        MEASURE,
        STOP,
        PURGE
    }

    /**
     * @param team empty for all
     * @param job empty for all of the team
     * @param tokens those that a stop has deleted
     */
    record Request(Action action, String team, String job, int limit, List<Long> tokens) {
        Bytes encode() {
            RecordWriter to = new RecordWriter()
                    .text(action.name())
                    .text(team)
                    .text(job)
                    .u16(limit)
                    .u16(tokens.size());
            tokens.forEach(to::u64);
            return to.toBytes();
        }

        static Request decode(Bytes bytes) {
            RecordReader from = new RecordReader(bytes);
            return new Request(
                    Action.valueOf(from.text(16)),
                    from.text(64),
                    from.text(64),
                    from.u16(),
                    from.list(from.u16(), RecordReader::u64));
        }

        boolean selects(Caller caller) {
            return (team.isEmpty() || team.equals(caller.team())) && (job.isEmpty() || job.equals(caller.job()));
        }
    }

    JobService(Node node, Gateway gateway, TeamTokens tokens, Quotas quotas, Paces paces, Purge purge) {
        this.node = node;
        this.gateway = gateway;
        this.tokens = tokens;
        this.quotas = quotas;
        this.paces = paces;
        this.purge = purge;
    }

    @Override
    public void serve(Received call, BiConsumer<CallOutcome, Bytes> respond) {
        TaskThreads.start(() -> {
            try {
                Request request = Request.decode(call.body());
                Object document = switch (request.action) {
                    case LIST, MEASURE -> list(request);
                    case STOP -> stop(request);
                    case PURGE -> purge.run(request.team);
                };
                respond.accept(CallOutcome.OK, Bytes.of(Json.bytes(document)));
            } catch (ApiException | IllegalArgumentException e) {
                respond.accept(CallOutcome.FAILED, Bytes.utf8(String.valueOf(e.getMessage())));
            }
        });
    }

    private List<ConnectedJob> jobs(Request request) {
        ConnectedJobs connected = gateway.jobs();
        return connected == null
                ? List.of()
                : connected.all().stream()
                        .filter(job -> request.selects(job.caller()))
                        .toList();
    }

    /**
     * Returns the teams with this agent's own jobs and requests. Their usage is missing if it takes over a second to
     * measure, since a stalled ledger must not hold up the agent's other metrics.
     */
    public synchronized List<TeamDocument> teams() {
        if (measuring.isDone()) {
            measuring = CompletableFuture.supplyAsync(() -> teams(Action.MEASURE), TaskThreads::start);
        }
        return measuring
                .copy()
                .orTimeout(1, TimeUnit.SECONDS)
                .exceptionally(_ -> teams(Action.LIST))
                .join();
    }

    private List<TeamDocument> teams(Action action) {
        return list(new Request(action, "", "", 0, List.of())).teams();
    }

    private JobsDocument list(Request request) {
        List<ConnectedJob> jobs =
                jobs(request).stream().filter(job -> !job.isMoving()).toList();
        Map<String, Long> valid = tokens.all().values().stream()
                .collect(Collectors.groupingBy(
                        token -> token.grant().team(),
                        Collectors.summingLong(token -> token.end().isEmpty() ? 1 : 0)));
        List<TeamDocument> teams = Stream.concat(valid.keySet().stream(), paces.teams().stream())
                .distinct()
                .filter(team -> request.team.isEmpty() || request.team.equals(team))
                .map(team -> new TeamDocument(
                        team,
                        valid.getOrDefault(team, 0L).intValue(),
                        (int) jobs.stream()
                                .filter(job -> job.caller().team().equals(team))
                                .count(),
                        quotas.quota(team),
                        paces.of(team).requests(),
                        paces.of(team).refusals(),
                        request.action == Action.MEASURE ? usage(team) : null))
                .toList();
        String self = node.self().name();
        List<JobDocument> listed = jobs.stream()
                .map(job -> new JobDocument(
                        job.caller().team(),
                        job.caller().job(),
                        Encodings.hex(job.token()),
                        self,
                        job.address(),
                        job.sinceMillis(),
                        job.connections()))
                .sorted(JobRoutes.IN_ORDER)
                .limit(request.limit)
                .toList();
        return new JobsDocument(teams, listed, List.of(self), List.of());
    }

    private @Nullable UsageDocument usage(String team) {
        Long bytes = used(team, Resource.BYTES);
        Long counters = used(team, Resource.COUNTERS);
        LedgerPrefixes ledger = purge.ledger();
        if (bytes == null || counters == null) {
            return null;
        }
        return ledger == null || !ledger.isAvailable()
                ? new UsageDocument(bytes, counters, null, null, null)
                : new UsageDocument(
                        bytes,
                        counters,
                        used(team, Resource.LEDGER_BYTES),
                        used(team, Resource.SESSIONS),
                        used(team, Resource.LOCKS));
    }

    private @Nullable Long used(String team, Resource resource) {
        try {
            return quotas.used(team, resource, USAGE_AGE);
        } catch (ApiException e) {
            return null;
        }
    }

    private StoppedDocument stop(Request request) {
        ConnectedJobs connected = gateway.jobs();
        List<ConnectedJob> jobs = jobs(request);
        if (!request.job.isEmpty()) {
            jobs.forEach(job -> job.stop("an operator has stopped it"));
        } else if (connected != null) {
            connected.stop(request.tokens, "an operator has stopped its team");
        }
        return new StoppedDocument(0, jobs.size(), 0, false, List.of());
    }
}
