package io.murmur.sidecar.feature.ledger;

import io.murmur.ledger.api.Ledger;
import io.murmur.ledger.api.LedgerLimits;
import io.murmur.ledger.api.LedgerPage;
import io.murmur.ledger.api.LedgerSession;
import io.murmur.ledger.api.LedgerStatus;
import io.murmur.ledger.api.LedgerStep;
import io.murmur.ledger.api.LedgerTrouble;
import io.murmur.ledger.api.LedgerValue;
import io.murmur.ledger.api.LockPage;
import io.murmur.sidecar.api.http.ApiException;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Measures and deletes what the ledger has under a prefix. Calls block. */
public final class LedgerPrefixes {
    /** What a key takes besides its name and value. */
    public static final int KEY_BYTES = 128;

    private final LedgerHost host;

    public LedgerPrefixes(LedgerHost host) {
        this.host = host;
    }

    private LedgerCalls calls() {
        return new LedgerCalls(host, host.ledger());
    }

    public long bytes(String prefix) throws ApiException {
        long bytes = 0;
        for (String after = ""; after != null; ) {
            String from = after;
            LedgerPage page = calls().call(ledger -> ledger.list(prefix, from, LedgerLimits.PAGE_KEYS_MAX));
            for (LedgerValue each : page.values()) {
                bytes += KEY_BYTES + each.key().length() + each.value().length();
            }
            after = page.more() ? page.values().getLast().key() : null;
        }
        return bytes;
    }

    /** Returns the size of a key's value, or -1 if it has none. */
    public long valueBytes(String key) throws ApiException {
        LedgerValue found = calls().call(ledger -> ledger.get(key));
        return found.exists() ? found.value().length() : -1;
    }

    /** Counts the sessions that hold or await each lock. */
    public long permits(String prefix) throws ApiException {
        long permits = 0;
        for (String after = ""; after != null; ) {
            String from = after;
            LockPage page = calls().call(ledger -> ledger.locks(prefix, from, LedgerLimits.PAGE_KEYS_MAX));
            permits += page.locks().stream()
                    .mapToInt(lock -> lock.holders().size() + lock.waiting())
                    .sum();
            after = page.more() ? page.locks().getLast().name() : null;
        }
        return permits;
    }

    /** Returns the owners of all sessions, by id. */
    public Map<Long, String> sessions() throws ApiException {
        return calls().call(Ledger::sessions).stream()
                .collect(Collectors.toMap(LedgerSession::id, LedgerSession::owner));
    }

    public void close(long session) throws ApiException {
        var _ = calls().call(ledger -> ledger.closeSession(session));
    }

    /** Deletes some keys, and returns how many. */
    public int deleteSome(String prefix) throws ApiException {
        List<LedgerStep> steps =
                calls().call(ledger -> ledger.list(prefix, "", LedgerLimits.STEPS_MAX)).values().stream()
                        .<LedgerStep>map(each -> new LedgerStep.Delete(each.key()))
                        .toList();
        if (!steps.isEmpty()) {
            var _ = calls().call(ledger -> ledger.transact(steps));
        }
        return steps.size();
    }

    /** Returns whether this agent reaches a leader of every shard. Does not block. */
    public boolean isAvailable() {
        LedgerStatus status = host.ledger().status();
        return !status.ledger().isEmpty()
                && status.troubles().stream().noneMatch(trouble -> trouble.cause() == LedgerTrouble.Cause.NO_LEADER);
    }
}
