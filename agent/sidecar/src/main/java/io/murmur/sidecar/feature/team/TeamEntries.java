package io.murmur.sidecar.feature.team;

import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.Scope;
import io.murmur.sidecar.feature.kv.KeyIndex;
import io.murmur.sidecar.feature.kv.KeyPrefixes;
import io.murmur.sidecar.host.node.Scan;
import io.murmur.sidecar.trust.access.Team;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Stream;

/** Finds a team's entries without visiting the plain keys of others. */
public final class TeamEntries {
    private TeamEntries() {}

    /**
     * Streams the team's plain keys and all marked entries of scope swarm, with their tombstones. The parts of its values
     * that merge and its expiry records are among the marked ones, and share no prefix.
     */
    public static Stream<Entry> candidates(KeyIndex.Snapshot index, String team) {
        KeyPrefixes own = new KeyPrefixes(List.of(Team.prefix(team).getBytes(StandardCharsets.UTF_8)));
        return Stream.concat(
                Stream.concat(index.values(Scope.SWARM, own), index.tombstones(Scope.SWARM, own)),
                Scan.of(index.view().state().marked()).filter(entry -> entry.scope() == Scope.SWARM));
    }
}
