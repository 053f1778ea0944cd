package io.murmur.sidecar.feature.proof;

import io.murmur.protocol.call.CallEvent.Received;
import io.murmur.protocol.call.CallOutcome;
import io.murmur.protocol.host.Lifecycle;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.Limits;
import io.murmur.protocol.state.Scope;
import io.murmur.protocol.wire.Bytes;
import io.murmur.sidecar.feature.call.Workers;
import io.murmur.sidecar.host.node.Node;
import io.murmur.sidecar.host.node.View;
import io.murmur.sidecar.os.health.Trouble;
import io.murmur.sidecar.os.process.TaskThreads;
import io.murmur.sidecar.trust.proof.KeyClaim;
import io.murmur.sidecar.trust.proof.SignedProof;
import io.murmur.sidecar.trust.proof.Statement;
import io.murmur.sidecar.trust.security.OwnerKey;
import io.murmur.telemetry.trace.TokenBucket;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Signs what this agent holds under a key, for any member that asks. Thread-safe. */
public final class ProofSigner implements Workers.BuiltIn {
    public static final String SERVICE = "murmur/proof";
    static final int PER_SECOND = 100;

    private final Node node;
    private final OwnerKey owner;
    private final Supplier<Bytes> passport;
    private final TokenBucket limit = new TokenBucket(PER_SECOND);

    public ProofSigner(Node node, OwnerKey owner, Supplier<Bytes> passport) {
        this.node = node;
        this.owner = owner;
        this.passport = passport;
    }

    @Override
    public void serve(Received call, BiConsumer<CallOutcome, Bytes> respond) {
        Bytes key = call.body();
        long millis = node.wallMillis(node.nowNanos()); // first, so that the state is no older than its time
        View view = node.view();
        String obstacle = obstacle(key, view);
        if (obstacle != null) {
            respond.accept(CallOutcome.BUSY, Bytes.utf8(obstacle));
        } else {
            // hashing a root can take longer than the event loop may
            TaskThreads.start(
                    () -> respond.accept(CallOutcome.OK, sign(key, view, millis).encode()));
        }
    }

    private @Nullable String obstacle(Bytes key, View view) {
        if (key.length() == 0 || key.length() > Limits.DEFAULT.keyBytesMax()) {
            return "the key is empty or too long";
        }
        if (view.isIncomplete()) {
            return "it lacks entries that did not fit";
        }
        if (view.stage() != Lifecycle.READY) {
            return "it is joining or leaving, so it may lack entries";
        }
        if (!view.complete() && claim(node, view, key).entry() == null) {
            return view.hasPeers()
                    ? "it has been out of sync, so it may lack the key"
                    : "no other member responds, and one may have the key; `murmur forget` each that is gone for good";
        }
        if (!node.troubles().reason(Trouble.CLOCK).isEmpty()) {
            return "its clock is wrong";
        }
        return limit.tryAcquire(node.nowNanos()) ? null : "it signs at most " + PER_SECOND + " proofs a second";
    }

    /** Returns a proof that only this agent has signed. */
    public SignedProof sign(Bytes key) {
        long millis = node.wallMillis(node.nowNanos());
        return sign(key, node.view(), millis);
    }

    private SignedProof sign(Bytes key, View view, long millis) {
        KeyClaim claim = claim(node, view, key);
        return new SignedProof(claim, List.of(Statement.sign(claim, view.state(), owner, passport.get(), millis)));
    }

    static KeyClaim claim(Node node, View view, Bytes key) {
        Entry entry = view.state().get(Scope.SWARM, key.toArray(), new Hasher());
        boolean expired = entry != null && !entry.isTombstone() && view.ends().isExpired(entry);
        return new KeyClaim(node.config().swarm().id(), key, expired, entry);
    }
}
