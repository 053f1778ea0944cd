package io.murmur.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Lists the members of a real tree. */
@Timeout(120)
class MembersIT {
    private static final int AGENTS = 6;

    @Test
    void aSearchCoversEveryGroupOrSaysThatItDoesNot() throws Exception {
        try (LocalSwarm swarm = LocalSwarm.tree(AGENTS)) {
            MurmurClient client = swarm.client(0);
            MemberSearch search = client.findMembers().within(Duration.ofSeconds(30));
            List<SwarmMember> all = search.live().stream().toList();
            assertEquals(AGENTS, all.size());
            assertTrue(client.members().stream().filter(SwarmMember::isLive).count() < AGENTS);

            MemberPage first = search.page(4);
            MemberPage second = search.page(4, first.next());
            assertEquals(all.subList(4, AGENTS), second.members());
            assertEquals(AGENTS, first.live());
            assertFalse(second.hasNext());
            assertEquals(0, search.where("role=db").stream().count());
            assertEquals(
                    "bad-request",
                    assertThrows(
                                    MurmurException.class,
                                    () -> search.where("role").page(1))
                            .kind());

            String own = search.named("agent-0").page(1).members().getFirst().group();
            all.stream()
                    .filter(member -> !member.group().equals(own))
                    .forEach(member -> swarm.stop(Integer.parseInt(member.name().substring("agent-".length()))));
            MemberSearch hasty = search.within(Duration.ofMillis(200));
            assertTrue(hasty.page(AGENTS).coverage().isPartial());
            MurmurException partial = assertThrows(MurmurException.class, hasty::stream);
            assertEquals("partial", partial.kind());
            assertTrue(partial.isTemporary());
        }
    }
}
