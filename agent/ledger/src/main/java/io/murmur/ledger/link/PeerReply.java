package io.murmur.ledger.link;

import io.murmur.ledger.api.LedgerException;
import io.murmur.ledger.api.LedgerProof;
import io.murmur.ledger.format.RecordFormat;
import io.murmur.ledger.placement.Charter;
import io.murmur.ledger.placement.LedgerPeer;
import io.murmur.ledger.state.ChangeFeed;
import io.murmur.ledger.state.ShardAnswer;
import java.util.List;

/** The reply to a {@link PeerRequest}. New cases go last. If none comes, the request may still have had its effect. */
public sealed interface PeerReply {
    RecordFormat<PeerReply> FORMAT = new RecordFormat<>(PeerReply.class);

    /** The request was not taken, and had no effect. */
    record Declined(String why) implements PeerReply {}

    /** The request had no effect, and belongs to this leader. */
    record Elsewhere(LedgerPeer leader) implements PeerReply {}

    /** No other agent would answer differently. */
    record Rejected(LedgerException.Reason reason, String message) implements PeerReply {}

    record Done() implements PeerReply {}

    record Answered(List<ShardAnswer> answers) implements PeerReply {}

    record Changes(ChangeFeed.Stretch stretch) implements PeerReply {}

    record Proven(LedgerProof proof) implements PeerReply {}

    record Chartered(Charter charter) implements PeerReply {}

    record Inspected(ReplicaReport report) implements PeerReply {}

    record Admin(AdminReply reply) implements PeerReply {}
}
