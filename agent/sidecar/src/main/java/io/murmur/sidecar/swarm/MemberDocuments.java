package io.murmur.sidecar.swarm;

import static io.murmur.sidecar.http.Documents.hex;
import static io.murmur.sidecar.http.Documents.lower;

import io.murmur.config.Tags;
import io.murmur.protocol.roster.Member;
import io.murmur.sidecar.transport.Addresses;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The JSON documents about members. */
public final class MemberDocuments {
    private MemberDocuments() {}

    /**
     * An agent of the swarm, as this agent knows it.
     *
     * @param id 16 hexadecimal digits
     * @param name chosen by its operator; two agents may have the same name
     * @param zone where the agent is, such as {@code eu-west/1a}; empty if it does not say
     * @param address for the datagrams of other agents
     * @param status {@code alive}, {@code suspect}, {@code dead} or {@code left}
     * @param incarnation grows when the agent restarts or refutes a suspicion
     * @param self whether it is the agent that answers
     * @param tags what else its operator says of it, by name; absent if there is nothing, and in watches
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
     * The agents that this one knows.
     *
     * @param members all of them, this one included
     * @param live how many are alive or suspect
     */
    public record MembersDocument(List<MemberDocument> members, int live) {}
}
