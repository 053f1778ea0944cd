package io.murmur.sidecar.host.store;

import io.murmur.protocol.membership.Departure;
import io.murmur.protocol.roster.Address;
import io.murmur.protocol.roster.Member;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.Version;
import io.murmur.protocol.sync.History;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The state that an agent restores from its previous runs.
 *
 * @param incarnation the highest of all previous runs, or -1 on the first run
 * @param lastVersion the highest version that it issued or saw
 * @param watermark the watermark of its replicated state
 * @param peers the addresses of members that it knew
 * @param members the members that it knew as live, or was awaiting
 * @param dead the dead members that it was still waiting for
 * @param entries the entries of all scopes
 * @param history null if an older release saved the state
 */
public record RestoredState(
        long incarnation,
        long lastVersion,
        long watermark,
        List<Address> peers,
        List<Member> members,
        List<Departure> dead,
        List<Entry> entries,
        @Nullable History history) {
    /** The state on an agent's first run. */
    public static final RestoredState NOTHING = new RestoredState(
            -1, Version.NEVER, Version.NEVER, List.of(), List.of(), List.of(), List.of(), History.NONE);
}
