package io.murmur.protocol.sync;

import static io.murmur.protocol.sync.SyncState.CURRENT;
import static io.murmur.protocol.sync.SyncState.INCOMPLETE;
import static io.murmur.protocol.sync.SyncState.NEW;
import static io.murmur.protocol.sync.SyncState.REJOINING;
import static io.murmur.protocol.sync.SyncState.RETURNING;
import static io.murmur.protocol.testing.Swarm.SECOND;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.protocol.gossip.GossipSettings;
import io.murmur.protocol.host.Extension;
import io.murmur.protocol.host.Lifecycle;
import io.murmur.protocol.host.MutableContext;
import io.murmur.protocol.roster.Member;
import io.murmur.protocol.roster.Status;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.Origin;
import io.murmur.protocol.state.Scope;
import io.murmur.protocol.state.Version;
import io.murmur.protocol.testing.Swarm;
import io.murmur.protocol.testing.TestContext;
import java.util.List;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import org.junit.jupiter.api.Test;

/** Drives the state machine by its inputs, without a network. */
class SynchronisationTest {
    private static final long PEER = Swarm.member(1).id();

    private final TestContext context = new TestContext(1, 1);
    private final MutableContext local = context.local;
    private final Synchronisation sync = new Synchronisation(local, GossipSettings.lan(), new Extension() {
        @Override
        public boolean hasOtherGroups() {
            return inTree;
        }
    });
    private boolean inTree;

    enum Input {
        MATCH_CURRENT,
        MATCH_RETURNING,
        MATCH_INCOMPLETE,
        DIFFER,
        REFUSE,
        WITHHOLD,
        END_REJOIN,
        SECOND,
        MINUTE
    }

    private void start(History saved) {
        sync.restore(saved);
        sync.start();
        local.applyClaim(Swarm.member(1));
        local.enter(Lifecycle.READY);
        sync.check();
    }

    private History until(long secondsAgo) {
        return History.until(local.wallMillis() - 1_000 * secondsAgo);
    }

    private SyncState after(Input... inputs) {
        for (Input input : inputs) {
            switch (input) {
                case MATCH_CURRENT -> match(until(0));
                case MATCH_RETURNING -> match(until(3_600));
                case MATCH_INCOMPLETE -> match(History.NONE);
                case DIFFER -> sync.onResponse(Version.NEVER);
                case REFUSE -> sync.onRefused(entry().key(), entry().version());
                case WITHHOLD -> {
                    local.gossipedState(local::state);
                    sync.onWithheld();
                }
                case END_REJOIN -> endRejoin();
                case SECOND -> context.pass(SECOND);
                case MINUTE -> context.pass(60 * SECOND);
            }
            sync.check();
        }
        return sync.state();
    }

    private void match(History theirs) {
        sync.onSame(PEER);
        if (sync.onHistory(theirs, PEER)) {
            endRejoin();
        }
    }

    private Entry entry() {
        Origin origin = new Origin(Version.of(local.wallMillis(), 0), PEER, Scope.SWARM);
        return Entry.put(origin, Swarm.bytes("key"), new byte[0], local.tools().hasher());
    }

    private void endRejoin() {
        local.gossipedState(null);
        sync.onRejoinEnded();
    }

    @Test
    void aNewAgentIsCurrentAndReadyOnceItHasMatchedACurrentPeer() {
        start(History.NONE);
        assertEquals(NEW, after(Input.DIFFER));
        assertFalse(sync.hasSynchronised());

        assertEquals(CURRENT, after(Input.MATCH_CURRENT));
        assertTrue(sync.hasSynchronised());
    }

    @Test
    void aReturningAgentHasEverythingOnlyUpToTheEndOfItsHistory() {
        History saved = until(600);
        start(saved);

        assertEquals(RETURNING, after(Input.DIFFER, Input.SECOND));
        assertEquals(saved.endMillis(), sync.completeMillis());
        assertEquals(RETURNING, after(Input.MATCH_RETURNING, Input.SECOND));
        assertEquals(CURRENT, after(Input.MATCH_CURRENT));
    }

    @Test
    void aCurrentAgentReturnsAfterALongTimeWithoutAMatchAndStaysReady() {
        start(History.NONE);

        assertEquals(RETURNING, after(Input.MATCH_CURRENT, Input.MINUTE));
        assertTrue(sync.hasSynchronised());
        assertFalse(sync.hasAllEntries());
    }

    @Test
    void theOnlyLastingMemberStaysCurrentWithoutAMatch() {
        start(History.NONE);
        local.applyClaim(Swarm.member(1).with(Member.following(0, true), Status.ALIVE));

        assertEquals(CURRENT, after(Input.MATCH_CURRENT, Input.MINUTE));
        local.applyClaim(Swarm.member(2));
        assertEquals(RETURNING, after(Input.SECOND));
    }

    @Test
    void anAgentStaysIncompleteUntilItMatchesAPeerThatIsNot() {
        start(History.NONE);

        assertEquals(INCOMPLETE, after(Input.MATCH_CURRENT, Input.REFUSE, Input.MINUTE, Input.MINUTE, Input.MINUTE));
        assertEquals(INCOMPLETE, after(Input.REFUSE, Input.MATCH_INCOMPLETE, Input.SECOND));
        assertEquals(CURRENT, after(Input.MATCH_CURRENT));
    }

    @Test
    void aMatchVouchesForEntriesFromAHealedPartitionOnlyOnceTheyHaveHadTimeToSpread() {
        start(History.NONE);
        after(Input.MATCH_CURRENT);
        sync.onApplied(120 * SECOND);
        long missedMillis = local.wallMillis() - 120_000;

        for (int second = 1; second <= 10; second++) {
            assertEquals(missedMillis, sync.completeMillis());
            sync.onApplied(5 * SECOND); // a writer's lagging clock must not prolong that
            after(Input.SECOND, Input.MATCH_CURRENT);
        }

        assertEquals(Long.MAX_VALUE, sync.completeMillis());
    }

    @Test
    void inATreeAMatchWithAMemberThatLacksTheSameEntryIsNoRecovery() {
        inTree = true;
        start(History.NONE);

        assertEquals(INCOMPLETE, after(Input.REFUSE, Input.MINUTE, Input.MINUTE, Input.MATCH_CURRENT));
        local.state(local.state().apply(List.of(entry())));
        assertEquals(CURRENT, after(Input.SECOND, Input.MATCH_CURRENT));
    }

    @Test
    void aRestartLeavesAnAgentIncomplete() {
        start(new History(until(1).periods(), Version.NEVER, true));

        assertEquals(INCOMPLETE, after(Input.DIFFER, Input.MINUTE));
        assertFalse(sync.hasSynchronised());
    }

    @Test
    void onlyAMatchOfTheReplicaEndsARejoinWell() {
        start(until(600));

        assertEquals(REJOINING, after(Input.WITHHOLD, Input.MATCH_INCOMPLETE, Input.MINUTE));
        assertEquals(RETURNING, after(Input.END_REJOIN));
        assertEquals(INCOMPLETE, after(Input.WITHHOLD, Input.REFUSE, Input.WITHHOLD, Input.END_REJOIN));
        assertEquals(CURRENT, after(Input.WITHHOLD, Input.SECOND, Input.MATCH_CURRENT));
    }

    /** The state machine asserts each transition itself. */
    @Property
    void noAgentVouchesForATimeAfterAnEntryThatItStillLacks(@ForAll boolean hasHistory, @ForAll List<Input> inputs) {
        new SynchronisationTest().check(hasHistory, inputs);
    }

    private void check(boolean hasHistory, List<Input> inputs) {
        start(hasHistory ? until(600) : History.NONE);
        long refusedMillis = Long.MAX_VALUE;
        for (Input input : inputs) {
            if (after(input) != INCOMPLETE) {
                assertTrue(input != Input.REFUSE);
                assertTrue(
                        refusedMillis == Long.MAX_VALUE || sync.isInSync() || input == Input.DIFFER,
                        "recovered without a peer");
                refusedMillis = Long.MAX_VALUE;
            } else {
                refusedMillis = Math.min(refusedMillis, local.wallMillis());
                assertTrue(sync.completeMillis() <= refusedMillis && !sync.hasAllEntries());
                assertTrue(sync.history().refused());
            }
        }
    }
}
