package io.murmur.sidecar.swarm;

import static io.murmur.sidecar.http.Encodings.hex;
import static io.murmur.sidecar.http.Encodings.lower;

import io.murmur.config.Tags;
import io.murmur.protocol.roster.Member;
import io.murmur.sidecar.transport.Addresses;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The JSON documents of members. */
public final class MemberDocuments {
    private MemberDocuments() {}

    /**
     * A member of the swarm, as this agent sees it.
     *
     * @param id 16 hexadecimal digits
     * @param name chosen by its operator; not necessarily unique
     * @param zone its location, such as {@code eu-west/1a}; empty if not configured
     * @param address its gossip address
     * @param status {@code alive}, {@code suspect}, {@code dead} or {@code left}
     * @param incarnation increases when the agent restarts or refutes a suspicion
     * @param self whether it is the responding agent
     * @param tags its tags, by name; absent if it has none, and in watches
     */
    public record MemberDocument(
            String id,
            String name,
            String zone,
            String address,
            String status,
            long incarnation,
            boolean self,
            @Nullable Map<String, String> tags) {
        public static MemberDocument of(Member member, long self) {
            return of(member, self, Tags.NONE);
        }

        static MemberDocument of(Member member, long self, Tags tags) {
            return new MemberDocument(
                    hex(member.id()),
                    member.name(),
                    member.zone().label(),
                    Addresses.text(member.address()),
                    lower(member.status()),
                    member.incarnation(),
                    member.id() == self,
                    tags.isEmpty() ? null : tags.values());
        }
    }

    /**
     * The members that this agent knows.
     *
     * @param members all of them, including this agent
     * @param live the number that are alive or suspect
     */
    public record MembersDocument(List<MemberDocument> members, int live) {}
}
