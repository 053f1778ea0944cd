package io.murmur.sidecar.swarm;

import io.murmur.hierarchical.facts.Where;
import io.murmur.protocol.host.Lifecycle;
import io.murmur.protocol.roster.Member;
import io.murmur.protocol.roster.Status;
import io.murmur.sidecar.http.ApiException;
import io.murmur.sidecar.http.Encodings;
import io.murmur.sidecar.http.Problem;
import io.murmur.sidecar.http.ProblemKind;
import io.murmur.sidecar.kv.Entries;
import io.murmur.sidecar.node.Node;
import io.murmur.sidecar.service.Services;
import io.murmur.sidecar.swarm.MemberDocuments.MemberDocument;
import io.murmur.sidecar.swarm.MemberDocuments.MembersDocument;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Lists members and forgets dead ones. */
record Members(Node node) {
    private static final int ID_DIGITS = 16;

    /** Lists the members whose tags match all conditions. */
    MembersDocument list(Services services, List<Where> where) {
        List<Member> found = new ArrayList<>();
        node.view().roster().forEach(member -> {
            if (Where.all(where, services.tags(member.id()).values())) {
                found.add(member);
            }
        });
        long live = found.stream().filter(member -> member.status().live()).count();
        return new MembersDocument(
                found.stream()
                        .map(member -> MemberDocument.of(member, node.self().id(), services.tags(member.id())))
                        .toList(),
                (int) live);
    }

    /**
     * Marks a dead member as left throughout the swarm.
     *
     * @param id in hexadecimal, as in the member list
     */
    MemberDocument forget(String id) throws ApiException {
        Member member = find(id);
        if (member == null) {
            throw new ApiException(Problem.notFound("this agent knows no member with the id " + id
                    + "; in a hierarchical swarm only agents of the member's group know it"));
        }
        if (node.view().lifecycle() == Lifecycle.SILENT) {
            throw new ApiException(Entries.duplicateIdentity());
        }
        if (!Entries.await(node.dismiss(member.id()))) {
            throw new ApiException(Problem.of(
                    ProblemKind.NOT_DEAD,
                    member.name() + " is " + Encodings.lower(member.status())
                            + "; only a dead member can be forgotten, stop it first"));
        }
        return MemberDocument.of(member.with(Status.LEFT), node.self().id());
    }

    private @Nullable Member find(String id) {
        if (id.isEmpty() || id.length() > ID_DIGITS || !id.chars().allMatch(HexFormat::isHexDigit)) {
            return null;
        }
        return node.view().roster().find(HexFormat.fromHexDigitsToLong(id));
    }
}
