package io.murmur.voting.voter;

import io.murmur.protocol.host.AgentContext;
import io.murmur.protocol.identity.SignatureCheck;
import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.wire.Bytes;
import io.murmur.voting.chain.DecisionEvent;
import io.murmur.voting.epoch.Epoch;
import io.murmur.voting.epoch.EpochVoter;
import java.util.List;

/** Verifies that a message, possibly relayed, was signed by the voter that it names. */
final class VoterSignatures {
    private final AgentContext local;
    private final SignatureCheck check;
    private final List<EpochVoter> voters;

    VoterSignatures(AgentContext local, SignatureCheck check, Epoch epoch) {
        this.local = local;
        this.check = check;
        this.voters = epoch.voters();
    }

    /**
     * Returns whether the signature is valid. Reports a rejection to the host if not.
     *
     * @param sender the agent that delivered the message
     */
    boolean verify(int voter, Hash subject, Bytes signature, long sender) {
        DecisionEvent.Reason reason = voter >= voters.size()
                ? DecisionEvent.Reason.STRANGER
                : check.verify(voters.get(voter).key(), subject, signature) ? null : DecisionEvent.Reason.FORGED;
        if (reason != null) {
            local.observe(new DecisionEvent.Rejected(sender, reason));
        }
        return reason == null;
    }
}
