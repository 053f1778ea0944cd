package io.murmur.ledger.link;

import io.murmur.ledger.api.LedgerException;
import io.murmur.ledger.api.LedgerProof;
import io.murmur.ledger.format.RecordFormat;
import io.murmur.ledger.placement.Charter;
import io.murmur.ledger.placement.LedgerPeer;
import io.murmur.ledger.state.ChangeFeed;
import io.murmur.ledger.state.LockQuery;
import io.murmur.ledger.state.ShardAnswer;
import java.util.List;

/** The reply to a {@link PeerRequest}. New cases go last. A request without a reply may still have taken effect. */
public sealed interface PeerReply {
    RecordFormat<PeerReply> FORMAT = new RecordFormat<>(PeerReply.class);

    /** The request was not accepted, and had no effect. */
    record Declined(String why) implements PeerReply {}

    /** A redirect to the leader. The request had no effect. */
    record Elsewhere(LedgerPeer leader) implements PeerReply {}

    /** A final error: retrying at another agent would not help. */
    record Rejected(LedgerException.Reason reason, String message) implements PeerReply {}

    record Done() implements PeerReply {}

    record Answered(List<ShardAnswer> answers) implements PeerReply {}

    record Changes(ChangeFeed.Stretch stretch) implements PeerReply {}

    record Proven(LedgerProof proof) implements PeerReply {}

    record Chartered(Charter charter) implements PeerReply {}

    record Inspected(ReplicaReport report) implements PeerReply {}

    record Admin(AdminReply reply) implements PeerReply {}

    record Locks(LockQuery.Result result) implements PeerReply {}
}
