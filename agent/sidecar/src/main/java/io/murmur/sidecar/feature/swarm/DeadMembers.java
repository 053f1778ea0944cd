package io.murmur.sidecar.feature.swarm;

import io.murmur.hierarchical.query.gather.question.ForgetQuery;
import io.murmur.protocol.host.Lifecycle;
import io.murmur.protocol.roster.Member;
import io.murmur.protocol.roster.Status;
import io.murmur.sidecar.api.AgentCalls;
import io.murmur.sidecar.api.gather.Covered;
import io.murmur.sidecar.api.gather.GatherRequest;
import io.murmur.sidecar.api.gather.RecentGathers;
import io.murmur.sidecar.api.http.ApiException;
import io.murmur.sidecar.api.http.Encodings;
import io.murmur.sidecar.api.http.Problem;
import io.murmur.sidecar.api.http.ProblemKind;
import io.murmur.sidecar.host.node.Node;
import java.util.HexFormat;
import java.util.Optional;

/** Forgets dead members of any group. */
record DeadMembers(Node node) {
    private static final int ID_DIGITS = 16;

    /**
     * Marks a dead member as left, and returns it.
     *
     * @param id in hexadecimal, as in the member list
     */
    Member forget(String id, GatherRequest request) throws ApiException {
        if (id.isEmpty() || id.length() > ID_DIGITS || !id.chars().allMatch(HexFormat::isHexDigit)) {
            throw unknown(id);
        }
        long parsed = HexFormat.fromHexDigitsToLong(id);
        Member known = node.view().roster().find(parsed);
        // A member that has left this group may have moved to another, and died there.
        if ((known == null || known.status() == Status.LEFT) && RecentGathers.hasOtherGroups(node)) {
            requireNotSilent();
            return forgetElsewhere(id, request.run(node, new ForgetQuery(parsed)));
        }
        if (known == null) {
            throw unknown(id);
        }
        requireNotSilent();
        if (!AgentCalls.await(node.dismiss(parsed))) {
            throw notDead(known);
        }
        return known.with(Status.LEFT);
    }

    private static Member forgetElsewhere(String id, Covered<Optional<Member>> result) throws ApiException {
        Member found = result.answer().orElse(null);
        if (found != null && found.status().live()) {
            throw notDead(found);
        }
        if (result.coverage().partial() && (found == null || found.status() != Status.DEAD)) {
            throw new ApiException(
                    ProblemKind.PARTIAL,
                    "no dead member has the id " + id + " in the answer; "
                            + result.coverage().explanation());
        }
        if (found == null) {
            throw unknown(id);
        }
        return found.with(Status.LEFT);
    }

    private void requireNotSilent() throws ApiException {
        if (node.view().lifecycle() == Lifecycle.SILENT) {
            throw new ApiException(AgentCalls.duplicateIdentity());
        }
    }

    private static ApiException unknown(String id) {
        return new ApiException(Problem.notFound("no member has the id " + id));
    }

    private static ApiException notDead(Member member) {
        return new ApiException(
                ProblemKind.NOT_DEAD,
                member.name() + " is " + Encodings.lower(member.status())
                        + "; only a dead member can be forgotten, stop it first");
    }
}
