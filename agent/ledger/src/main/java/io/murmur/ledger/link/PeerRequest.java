package io.murmur.ledger.link;

import io.murmur.ledger.api.LedgerSettings;
import io.murmur.ledger.format.RecordFormat;
import io.murmur.ledger.state.CommandBatch;
import io.murmur.ledger.state.LockQuery;

/**
 * A request from one agent to another.
 *
 * @param to the id of the intended member; any other member at that address declines
 */
public record PeerRequest(String to, String ledger, int shard, Body body) {
    static final RecordFormat<PeerRequest> FORMAT = new RecordFormat<>(PeerRequest.class);

    /** The kinds of request. New cases go last. */
    public sealed interface Body {}

    /** Submits commands to a leader. */
    public record Submit(CommandBatch batch) implements Body {}

    /** Long-polls a leader for changes, for at most a second. */
    public record Follow(String prefix, long after) implements Body {}

    /**
     * Requests a proof from a leader: under a root at or after {@code position}, or of {@code version} if that is not
     * 0.
     */
    public record Prove(String key, long position, long version) implements Body {}

    /** Requests a founder's promise to let only this member found a ledger. */
    public record Pledge(String founder, LedgerSettings.Layout layout) implements Body {}

    /** Requests the charter. */
    public record ShowCharter() implements Body {}

    /** Makes an agent create an empty replica. The term and index are those of the leader's log. */
    public record Invite(long term, long index) implements Body {}

    /** Notifies an agent that it was not a member as of this committed index. */
    public record Dismiss(long index) implements Body {}

    /** Requests the state of a replica. */
    public record Inspect() implements Body {}

    /** Wraps a backup, restore or erasure request. */
    public record Admin(AdminRequest request) implements Body {}

    /** Reads locks at a leader. */
    public record Locks(LockQuery query) implements Body {}
}
