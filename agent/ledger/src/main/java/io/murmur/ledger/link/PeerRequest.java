package io.murmur.ledger.link;

import io.murmur.ledger.api.LedgerSettings;
import io.murmur.ledger.format.RecordFormat;
import io.murmur.ledger.state.CommandBatch;

/**
 * What one agent asks another.
 *
 * @param to the id of the member that is meant; another one at the same address refuses
 */
public record PeerRequest(String to, String ledger, int shard, Body body) {
    static final RecordFormat<PeerRequest> FORMAT = new RecordFormat<>(PeerRequest.class);

    /** The kinds of request. New cases go last. */
    public sealed interface Body {}

    /** Asks a leader to apply commands. */
    public record Submit(CommandBatch parcel) implements Body {}

    /** Asks a leader for changes. It waits a second at most for the first. */
    public record Follow(String prefix, long after) implements Body {}

    /** Asks a leader for a proof under a root at this position or a later one, or of a past version unless that is 0. */
    public record Prove(String key, long position, long version) implements Body {}

    /** Asks a founder to let only this member found a ledger. */
    public record Pledge(String founder, LedgerSettings.Layout layout) implements Body {}

    /** Asks for the charter. */
    public record ShowCharter() implements Body {}

    /** Asks for an empty replica. The leader's log had this term and index. */
    public record Invite(long term, long index) implements Body {}

    /** Says that the agent was no member at this committed index. */
    public record Dismiss(long index) implements Body {}

    /** Asks for the state of a replica. */
    public record Inspect() implements Body {}

    /** Asks for a part in a backup, a restore or an erasure. */
    public record Admin(AdminRequest request) implements Body {}
}
