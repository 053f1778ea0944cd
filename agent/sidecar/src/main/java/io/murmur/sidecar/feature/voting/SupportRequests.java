package io.murmur.sidecar.feature.voting;

import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.roster.Member;
import io.murmur.protocol.state.Scope;
import io.murmur.sidecar.api.AgentCalls;
import io.murmur.sidecar.api.gather.MemberFinder;
import io.murmur.sidecar.api.http.ApiException;
import io.murmur.sidecar.api.http.Encodings;
import io.murmur.sidecar.feature.kv.Entries;
import io.murmur.sidecar.feature.voting.FactorDocuments.SupportDocument;
import io.murmur.sidecar.feature.voting.FactorDocuments.SupporterDocument;
import io.murmur.sidecar.host.write.Condition;
import io.murmur.sidecar.trust.authority.SwarmFile;
import io.murmur.sidecar.trust.security.OwnerKey;
import io.murmur.sidecar.trust.security.VoteSignatures;
import io.murmur.voting.chain.SupportSurvey.Responses;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Handles the request that collects the voters' support for weight factors. */
record SupportRequests(Voting voting, Entries entries) {
    SupportDocument collect(Duration wait) throws ApiException {
        new VotingPreconditions(voting.node()).requireAuthority();
        byte[] key = AgentCalls.await(
                voting.decide((decisions, now) -> decisions.survey().requestKey()));
        byte[] request = AgentCalls.await(
                voting.decide((decisions, now) -> decisions.survey().request()));
        var _ = entries.put(key, request, Scope.SWARM, Condition.NONE);
        voting.board().holdRequest(_ -> isPending() ? null : true, wait.toNanos());
        return describe(responses());
    }

    private boolean isPending() {
        try {
            return !responses().missing().isEmpty();
        } catch (ApiException notRunning) {
            return false; // the caller's own read reports it
        }
    }

    private Responses responses() throws ApiException {
        return AgentCalls.await(
                voting.decide((decisions, now) -> decisions.survey().responses()));
    }

    private SupportDocument describe(Responses responses) throws ApiException {
        Map<Long, Boolean> supports = new TreeMap<>();
        responses.missing().forEach(key -> supports.put(OwnerKey.idOf(key), false));
        responses
                .statements()
                .forEach(each ->
                        supports.put(OwnerKey.idOf(each.key()), each.isAuthentic(new VoteSignatures(), new Hasher())));
        Map<Long, Member> members = new MemberFinder(voting.node()).byId(supports.keySet());
        List<SupporterDocument> agents = new ArrayList<>();
        supports.forEach((id, does) -> {
            Member member = members.get(id);
            agents.add(new SupporterDocument(Encodings.hex(id), member == null ? null : member.name(), does));
        });
        return new SupportDocument(agents, SwarmFile.SUPPORT.text(responses.statements()));
    }
}
