package io.murmur.sidecar.feature.enrol;

import io.murmur.protocol.wire.RecordReader;
import io.murmur.protocol.wire.RecordWriter;
import io.murmur.sidecar.trust.access.AccessRole;
import io.murmur.sidecar.trust.access.Caller;
import io.murmur.sidecar.trust.access.Team;
import java.util.List;
import java.util.Set;

/**
 * What the token of a team allows.
 *
 * @param quota in bytes. That of the team's newest token applies to all its jobs
 * @param calls the services outside the team that it may call
 * @param serves those that it may serve, and call
 */
public record TeamGrant(String team, long quota, long createdMillis, List<String> calls, List<String> serves) {
    /** Of each kind. */
    public static final int SERVICES_MAX = 32;

    private static final int NAME_BYTES_MAX = 63;

    /** Returns a job with this grant. */
    public Caller caller(String job) {
        return new Caller(job, AccessRole.WRITE, Set.copyOf(serves), Set.copyOf(calls)).inTeam(team, 0);
    }

    void write(RecordWriter to) {
        to.text(team).u64(quota).u64(createdMillis);
        for (List<String> services : List.of(calls, serves)) {
            to.u8(services.size());
            services.forEach(to::text);
        }
    }

    static TeamGrant read(RecordReader from) {
        TeamGrant grant =
                new TeamGrant(from.text(NAME_BYTES_MAX), from.u64(), from.u64(), services(from), services(from));
        from.check(Team.isName(grant.team) && grant.quota > 0);
        return grant;
    }

    private static List<String> services(RecordReader from) {
        return from.list(from.u8(), next -> next.text(NAME_BYTES_MAX));
    }
}
