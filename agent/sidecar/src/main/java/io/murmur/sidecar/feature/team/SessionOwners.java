package io.murmur.sidecar.feature.team;

import io.murmur.sidecar.api.http.ApiException;
import io.murmur.sidecar.feature.ledger.LedgerPrefixes;
import java.util.HexFormat;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/** Knows who owns each of the ledger's sessions. Their ids are consecutive, so to know one proves nothing. Thread-safe. */
final class SessionOwners {
    /** After a restore, another owner may get the same id. */
    private static final long VALID_NANOS = TimeUnit.SECONDS.toNanos(5);

    /** Unknown ids must not make the ledger list its sessions all the time. */
    private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(20);

    private final SharedRun<Map<Long, String>> listing;
    private volatile Listed last = new Listed(Map.of(), System.nanoTime() - VALID_NANOS);

    private record Listed(Map<Long, String> owners, long nanos) {}

    SessionOwners(@Nullable LedgerPrefixes ledger) {
        listing = new SharedRun<>(() -> {
            LockSupport.parkNanos(last.nanos + PAUSE_NANOS - System.nanoTime());
            last = new Listed(ledger == null ? Map.of() : ledger.sessions(), System.nanoTime());
            return last.owners;
        });
    }

    Map<Long, String> refresh() throws ApiException {
        return listing.get();
    }

    /** Returns the owner of a session, or the empty string if it is not open or the id is malformed. */
    String of(@Nullable String id) throws ApiException {
        if (id == null || !id.matches("\\p{XDigit}{16}")) {
            return "";
        }
        long session = HexFormat.fromHexDigitsToLong(id);
        Listed known = last;
        boolean knows = known.owners.containsKey(session) && System.nanoTime() - known.nanos < VALID_NANOS;
        return (knows ? known.owners : refresh()).getOrDefault(session, "");
    }
}
