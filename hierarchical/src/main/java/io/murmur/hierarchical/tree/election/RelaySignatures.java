package io.murmur.hierarchical.tree.election;

import io.murmur.hierarchical.tree.wire.ElectionMessage;
import io.murmur.hierarchical.tree.wire.ElectionMessage.Heartbeat;
import io.murmur.hierarchical.tree.wire.ElectionMessage.PreVote;
import io.murmur.hierarchical.tree.wire.ElectionMessage.Relayable;
import io.murmur.hierarchical.tree.wire.ElectionMessage.Signature;
import io.murmur.hierarchical.tree.wire.ElectionMessage.Transfer;
import io.murmur.hierarchical.tree.wire.ElectionMessage.Vote;
import io.murmur.hierarchical.tree.wire.ElectionWriter;
import io.murmur.hierarchical.tree.wire.Electorate;
import io.murmur.hierarchical.tree.wire.Ids;
import io.murmur.hierarchical.tree.wire.Slice;
import io.murmur.protocol.host.Refusal;
import org.jspecify.annotations.Nullable;

/**
 * Signs, forwards and verifies the relayed messages with which a relay could depose its leader: a configuration, a
 * transfer, and a request for votes by the holder of the leases. Routine heartbeats carry no signature.
 */
final class RelaySignatures {
    private final ElectionContext context;
    /** This member's latest signature. */
    private @Nullable Signature own;
    /** The latest signature that came from its signer, to be forwarded unverified. */
    private @Nullable Signature direct;
    /** The latest signature that came from a relay. */
    private @Nullable Signature relayed;
    /** Whether a follower has shown that it verifies configurations. */
    private boolean verified;

    RelaySignatures(ElectionContext context) {
        this.context = context;
    }

    void receive(long from, Signature signature) {
        if (from == signature.signer()) {
            direct = signature;
        } else {
            relayed = signature;
        }
    }

    /** Signs configurations from now on, although this member's host does not prove senders yet. */
    void signConfigurations() {
        verified = true;
    }

    /** Returns the signature for one of this member's own messages to a relay, or null if it needs none. */
    @Nullable
    Signature sign(Relayable message) {
        if (!needsSignature(message)) {
            return null;
        }
        if (own == null || !isOf(own, message)) {
            byte[] statement = statement(message, context.configuration().electorate());
            own = new Signature(
                    context.group, message.term(), context.id, subject(message), context.host.sign(statement));
        }
        return own.bytes().length() == 0 ? null : own;
    }

    private boolean needsSignature(Relayable message) {
        return switch (message) {
            case PreVote _ -> false;
            case Vote _ -> context.isIncumbent() || context.isInitialCandidate();
            case Transfer _ -> true;
            case Heartbeat heartbeat ->
                (verified || context.guard() != null)
                        && heartbeat.slice().lacking() != 0
                        && heartbeat.stamp().equals(context.configuration().stamp());
        };
    }

    /** Returns the origin's signature for a message that this member forwards, or null. */
    @Nullable
    Signature forwarded(Relayable message) {
        boolean routine = message instanceof Heartbeat heartbeat
                && heartbeat.electorate().members().size() == 0;
        return direct != null && !routine && isOf(direct, message) ? direct : null;
    }

    /** Returns whether the origin has signed a relayed message. For a heartbeat, that covers its configuration. */
    boolean isSigned(long from, Relayable message) {
        Signature signature = relayed;
        Electorate electorate = message instanceof Heartbeat heartbeat ? heartbeat.electorate() : Electorate.NONE;
        boolean routine = message instanceof Heartbeat && electorate.members().size() == 0;
        if (signature == null || routine || !isOf(signature, message)) {
            return false;
        }
        relayed = null;
        boolean valid = context.host.isSigned(statement(message, electorate), message.origin(), signature.bytes());
        if (!valid) {
            context.host.refuse(from, Refusal.UNAUTHORISED);
        }
        return valid;
    }

    private static boolean isOf(Signature signature, Relayable message) {
        return signature.signer() == message.origin()
                && signature.term() == message.term()
                && !(message instanceof PreVote)
                && signature.subject() == subject(message);
    }

    private static int subject(Relayable message) {
        return switch (message) {
            case Heartbeat heartbeat -> heartbeat.number();
            case Transfer _ -> Signature.TRANSFER;
            case ElectionMessage.VoteRequest _ -> Signature.VOTE;
        };
    }

    /** Returns the encoding of a message without what changes from relay to relay, or from round to round. */
    private static byte[] statement(Relayable message, Electorate electorate) {
        return ElectionWriter.write(
                message instanceof Heartbeat heartbeat
                        ? new Heartbeat(
                                heartbeat.group(),
                                heartbeat.term(),
                                heartbeat.origin(),
                                Slice.NONE,
                                1,
                                1,
                                heartbeat.number(),
                                Ids.NONE,
                                electorate)
                        : message.forwarded());
    }
}
