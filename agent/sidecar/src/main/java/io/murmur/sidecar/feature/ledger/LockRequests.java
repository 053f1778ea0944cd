package io.murmur.sidecar.feature.ledger;

import io.murmur.ledger.api.Ledger;
import io.murmur.ledger.api.LedgerLimits;
import io.murmur.ledger.api.LedgerLock;
import io.murmur.ledger.api.LedgerSession;
import io.murmur.ledger.api.LockPage;
import io.murmur.ledger.api.LockUpdate;
import io.murmur.protocol.wire.Bytes;
import io.murmur.schema.MurmurAttributes.LockOperation;
import io.murmur.schema.MurmurAttributes.LockOutcome;
import io.murmur.sidecar.api.http.ApiException;
import io.murmur.sidecar.api.http.ApiRequest;
import io.murmur.sidecar.api.http.ApiResponse;
import io.murmur.sidecar.api.http.Encodings;
import io.murmur.sidecar.api.http.EventStream;
import io.murmur.sidecar.api.http.Parameter;
import io.murmur.sidecar.api.http.ProblemKind;
import io.murmur.sidecar.feature.ledger.LockDocuments.LockDocument;
import io.murmur.sidecar.feature.ledger.LockDocuments.LocksDocument;
import io.murmur.sidecar.feature.ledger.LockDocuments.PermitDocument;
import io.murmur.sidecar.feature.ledger.LockDocuments.SessionDocument;
import io.murmur.sidecar.feature.ledger.LockDocuments.SessionsDocument;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Handles one request for a session or a lock. */
record LockRequests(LedgerCalls calls, ApiRequest request) {

    ApiResponse sessions() throws ApiException {
        return ApiResponse.ok(new SessionsDocument(
                calls.call(Ledger::sessions).stream().map(SessionDocument::of).toList()));
    }

    ApiResponse open(String owner) throws ApiException {
        Duration ttl = request.duration(LedgerRoutes.TTL);
        boolean lockDelay = Boolean.parseBoolean(request.choice(LedgerRoutes.LOCK_DELAY));
        long session = calls.call(ledger -> ledger.openSession(ttl, lockDelay));
        return ApiResponse.ok(SessionDocument.of(new LedgerSession(session, owner, ttl)));
    }

    ApiResponse renew() throws ApiException {
        long session = session(LedgerCalls.name(request));
        return ApiResponse.ok(SessionDocument.of(calls.call(ledger -> ledger.renewSession(session))));
    }

    ApiResponse end() throws ApiException {
        long session = session(LedgerCalls.name(request));
        boolean force = Boolean.parseBoolean(request.choice(LedgerRoutes.FORCE));
        calls.call(ledger -> force ? ledger.closeSession(session) : ledger.revokeSession(session));
        return ApiResponse.noContent();
    }

    ApiResponse holders() throws ApiException {
        String name = LedgerCalls.name(request);
        return ApiResponse.ok(LockDocument.of(calls.call(ledger -> ledger.lock(name))));
    }

    ApiResponse list() throws ApiException {
        int limit = Math.min(request.number(Parameter.LIMIT), LedgerLimits.PAGE_KEYS_MAX);
        String prefix = LedgerCalls.text(request, LedgerRoutes.LOCK_PREFIX);
        String after = LedgerCalls.text(request, Parameter.AFTER);
        LockPage page = calls.call(ledger -> ledger.locks(prefix, after, limit));
        List<LockDocument> locks = page.locks().stream().map(LockDocument::of).toList();
        return ApiResponse.ok(
                new LocksDocument(locks, page.more() ? locks.getLast().lock() : null));
    }

    ApiResponse watch(long heartbeatNanos) throws ApiException {
        boolean isSingle = request.sent(LedgerRoutes.LOCK) != null;
        if (isSingle && request.sent(LedgerRoutes.LOCK_PREFIX) != null) {
            throw ApiException.badRequest("give either lock or prefix, not both");
        }
        String text = LedgerCalls.text(request, isSingle ? LedgerRoutes.LOCK : LedgerRoutes.LOCK_PREFIX);
        LockUpdate first = calls.call(ledger -> isSingle ? ledger.watchLock(text) : ledger.watchLocks(text));
        return ApiResponse.stream(channel -> LockStream.start(first, new EventStream(channel), heartbeatNanos));
    }

    ApiResponse acquire() throws ApiException {
        String name = LedgerCalls.name(request);
        long session = session(request.sent(LedgerRoutes.SESSION));
        int permits = request.number(LedgerRoutes.PERMITS);
        Duration wait = request.duration(Parameter.WAIT);
        if (Encodings.utf8OrNull(request.body()) == null) {
            throw ApiException.badRequest("the value of a lock must be UTF-8");
        }
        LedgerLock lock = calls.lock(
                LockOperation.ACQUIRE,
                ledger -> ledger.acquire(name, session, permits, Bytes.of(request.body()), wait),
                after -> after.holders().stream().anyMatch(holder -> holder.session() == session)
                        ? LockOutcome.ACQUIRED
                        : LockOutcome.HELD);
        for (LedgerLock.Holder holder : lock.holders()) {
            if (holder.session() == session) {
                return ApiResponse.ok(PermitDocument.of(holder));
            }
        }
        String owners =
                lock.holders().stream().map(LedgerLock.Holder::owner).distinct().collect(Collectors.joining(", "));
        throw new ApiException(ProblemKind.HELD, name + " is held at " + owners);
    }

    ApiResponse release() throws ApiException {
        String name = LedgerCalls.name(request);
        long session = session(request.sent(LedgerRoutes.SESSION));
        calls.lock(
                LockOperation.RELEASE,
                ledger -> ledger.release(name, session),
                held -> held ? LockOutcome.RELEASED : LockOutcome.NOT_HELD);
        return ApiResponse.noContent();
    }

    private static long session(@Nullable String id) throws ApiException {
        if (id == null || !id.matches("\\p{XDigit}{16}")) {
            throw ApiException.badRequest("session must be an id returned by POST /v1/sessions");
        }
        return HexFormat.fromHexDigitsToLong(id);
    }
}
