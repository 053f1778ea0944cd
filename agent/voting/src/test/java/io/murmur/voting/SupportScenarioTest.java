package io.murmur.voting;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.state.OwnedKey;
import io.murmur.protocol.state.Scope;
import io.murmur.protocol.wire.Bytes;
import io.murmur.voting.chain.DecisionNames;
import io.murmur.voting.chain.SupportSurvey.Responses;
import io.murmur.voting.epoch.Support;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Voters announce their support for weight factors on request, and no other agent does. */
class SupportScenarioTest {
    private final DecidingSwarm swarm = new DecidingSwarm(6, 4, 1);

    private Responses request() {
        swarm.write(
                5,
                DecisionNames.SUPPORT_REQUEST,
                Bytes.of(swarm.decisions(5).survey().request()));
        swarm.run(3);
        return swarm.decisions(5).survey().responses();
    }

    private long announcements() {
        List<String> names = new ArrayList<>();
        swarm.swarm()
                .agent(5)
                .state()
                .forEach(
                        Scope.SWARM,
                        entry -> names.add(OwnedKey.isOwned(entry.keyBytes()) ? DecisionNames.of(entry) : ""));
        return names.stream().filter(DecisionNames.SUPPORT::equals).count();
    }

    @Test
    void onlyVotersRespondAndOnlyOnceAMinute() {
        assertEquals(0, announcements());
        Responses first = request();
        assertEquals(List.of(), first.missing());
        assertEquals(4, announcements());
        assertTrue(first.statements().stream().allMatch(each -> each.isAuthentic(swarm.signatures(), new Hasher())));
        assertEquals(first, request());
    }

    @Test
    void anOldStatementOrThatOfAnotherVoterDoesNotCount() {
        assertEquals(List.of(), request().missing());
        swarm.swarm().crash(3);
        swarm.run(121);
        assertEquals(List.of(DecidingSwarm.key(3)), request().missing());
        swarm.write(
                2, DecisionNames.SUPPORT, Support.encode(request().statements().subList(0, 1)));
        assertEquals(
                List.of(DecidingSwarm.key(2), DecidingSwarm.key(3)), request().missing());
    }
}
