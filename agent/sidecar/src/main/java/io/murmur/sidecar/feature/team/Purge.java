package io.murmur.sidecar.feature.team;

import io.murmur.protocol.agent.BatchOutcome;
import io.murmur.protocol.agent.EntryDraft;
import io.murmur.protocol.host.WriteRejection;
import io.murmur.protocol.state.Scope;
import io.murmur.protocol.wire.Bytes;
import io.murmur.sidecar.api.AgentCalls;
import io.murmur.sidecar.api.http.ApiException;
import io.murmur.sidecar.feature.kv.KeyIndex;
import io.murmur.sidecar.feature.ledger.LedgerPrefixes;
import io.murmur.sidecar.feature.team.JobDocuments.StoppedDocument;
import io.murmur.sidecar.host.node.Node;
import io.murmur.sidecar.host.write.Condition;
import io.murmur.sidecar.host.write.GuardedDraft;
import io.murmur.sidecar.trust.access.Team;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Deletes what a team has in this agent's state and in the ledger. Blocks. */
record Purge(Node node, KeyIndex index, @Nullable LedgerPrefixes ledger, Quotas quotas) {
    /** One round, well within the timeout of the call that asks for it. */
    private static final long ROUND_NANOS = TimeUnit.SECONDS.toNanos(2);

    private static final int BATCH = 128;

    /** Deletes for one round. */
    StoppedDocument run(String team) throws ApiException {
        long endNanos = System.nanoTime() + ROUND_NANOS;
        boolean writing = quotas.isTaking(team); // first, so that the view has whatever has ended
        List<GuardedDraft> deletions = new ArrayList<>();
        TeamEntries.candidates(index.current(), team).forEach(entry -> {
            if (!entry.isTombstone() && Team.of(entry).equals(team)) {
                deletions.add(new GuardedDraft(
                        new EntryDraft(Bytes.of(entry.keyBytes()), new EntryDraft.Deletion(), Scope.SWARM),
                        Condition.NONE));
            }
        });
        int purged = 0;
        while (purged < deletions.size() && System.nanoTime() - endNanos < 0) {
            List<GuardedDraft> batch = deletions.subList(purged, Math.min(deletions.size(), purged + BATCH));
            if (AgentCalls.await(node.writes().write(batch))
                    instanceof BatchOutcome.Rejected(WriteRejection reason, int _)) {
                throw new ApiException(AgentCalls.problemFor(node, reason));
            }
            purged += batch.size();
        }
        if (ledger != null) {
            purged += fromLedger(ledger, team, endNanos);
        }
        return new StoppedDocument(0, 0, purged, writing || purged > 0, List.of());
    }

    private static int fromLedger(LedgerPrefixes ledger, String team, long endNanos) throws ApiException {
        int purged = 0;
        for (Map.Entry<Long, String> session : ledger.sessions().entrySet()) {
            if (Team.ofJob(session.getValue()).equals(team) && (purged == 0 || System.nanoTime() - endNanos < 0)) {
                ledger.close(session.getKey());
                purged++;
            }
        }
        int deleted;
        do {
            deleted = ledger.deleteSome(Team.prefix(team));
            purged += deleted;
        } while (deleted > 0 && System.nanoTime() - endNanos < 0);
        return purged;
    }
}
