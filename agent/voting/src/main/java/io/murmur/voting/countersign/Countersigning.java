package io.murmur.voting.countersign;

import io.murmur.protocol.host.AgentContext;
import io.murmur.protocol.host.Reply;
import io.murmur.protocol.host.Timer;
import io.murmur.protocol.host.TimerKinds;
import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.wire.Bytes;
import io.murmur.voting.agreement.Block;
import io.murmur.voting.chain.Chain;
import io.murmur.voting.chain.DecisionEvent;
import io.murmur.voting.chain.Epochs;
import io.murmur.voting.epoch.Epoch;
import io.murmur.voting.epoch.SignedEpoch;
import io.murmur.voting.proof.Certificate;
import io.murmur.voting.proof.EpochTrail;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * An agent's part in post-quantum certificates: it collects countersignatures for its applications, and countersigns as
 * a voter. It exists only once the authority has published an {@link Attestation}.
 */
public final class Countersigning {

    /** The collector's timer. Its turn is above those of voters and of questions. */
    public static final long TIMER = Timer.token(TimerKinds.DECISIONS, 2L << Integer.SIZE);

    private final AgentContext local;
    private final Bytes self;
    private final Epochs epochs;
    private final CountersignCollector collector;
    private final CountersignResponder responder;

    /** By the epoch's hash. Only the authority can add to it. */
    private final Map<Hash, Attestation> attestations = new HashMap<>();

    private long learned;

    /** {@code self} is the Ed25519 key by which epochs name this agent. */
    public Countersigning(AgentContext local, Bytes self, Countersigner own, Epochs epochs) {
        this.local = local;
        this.self = self;
        this.epochs = epochs;
        this.collector = new CountersignCollector(local, own);
        this.responder = new CountersignResponder(local, own);
    }

    /** Adds an attestation whose signature has been verified. */
    public void learn(Attestation attestation) {
        Attestation known = attestations.get(attestation.epoch());
        if (known == null || known.millis() < attestation.millis()) {
            attestations.put(attestation.epoch(), attestation);
            learned++;
        }
    }

    /** Returns a counter that changes whenever {@link #collect} may have become complete. */
    public long version() {
        return learned + collector.quorums();
    }

    /**
     * Requests the countersignatures of a decided block, and of the blocks that link it to an attested epoch. Call it
     * again for the outcome.
     *
     * @param waitNanos how long to keep requesting
     */
    public Collected collect(Block block, long waitNanos) {
        EpochTrail trail = EpochTrail.to(block.epoch(), epochs.started(), this::isAttested);
        Attestation attestation =
                trail == null ? null : attestations.get(trail.start().epoch().hash());
        return trail == null || attestation == null
                ? Collected.Refused.NOT_ATTESTED
                : collector.collect(trail, block, attestation, waitNanos);
    }

    private boolean isAttested(Epoch epoch) {
        return attestations.containsKey(epoch.hash());
    }

    /** Handles a message of the family {@link Family#COUNTERSIGNATURE}. */
    public void receive(Bytes body, long sender, Reply reply, Chain chain) {
        switch (CountersignMessage.read(body)) {
            case null -> local.observe(new DecisionEvent.Rejected(sender, DecisionEvent.Reason.MALFORMED));
            case CountersignMessage.Part part -> collector.onPart(part);
            case CountersignMessage.Request request -> {
                EpochBlock decided = find(request, chain);
                if (decided != null && decided.epoch().voter(self) >= 0) {
                    responder.respond(request, decided, sender, reply);
                }
            }
        }
    }

    /** Returns the requested block only if it is in this agent's own chain. A block that ends an epoch is never pruned. */
    private @Nullable EpochBlock find(CountersignMessage.Request request, Chain chain) {
        SignedEpoch epoch = epochs.of(request.epoch());
        return epoch == null
                ? null
                : Stream.of(chain.certificate(request.height()), epochs.lastOf(request.epoch()))
                        .filter(Objects::nonNull)
                        .map(Certificate::block)
                        .filter(block -> block.hash().equals(request.block()) && block.epoch() == request.epoch())
                        .findFirst()
                        .map(block -> new EpochBlock(epoch.epoch(), block))
                        .orElse(null);
    }

    /** Handles {@link #TIMER}. */
    public void fire() {
        collector.fire();
    }

    /** Sends the requests that the last input made due. No other datagram may be under construction. */
    public void afterInput() {
        collector.afterInput();
    }
}
