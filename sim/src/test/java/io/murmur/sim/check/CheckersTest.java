package io.murmur.sim.check;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.hierarchical.query.aggregate.AggregateKey;
import io.murmur.protocol.agent.Settings;
import io.murmur.protocol.gossip.GossipSettings;
import io.murmur.protocol.host.CollectionEvent;
import io.murmur.protocol.host.Event;
import io.murmur.protocol.host.SendBudget;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.roster.Roster;
import io.murmur.protocol.roster.Status;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.Limits;
import io.murmur.protocol.state.Origin;
import io.murmur.protocol.state.Scope;
import io.murmur.protocol.state.State;
import io.murmur.protocol.state.Version;
import io.murmur.sim.engine.Swarm;
import io.murmur.sim.engine.Tenure;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;

class CheckersTest {
    private final FakeSwarm swarm = new FakeSwarm();
    private final Removals removals = new Removals();

    /** Checks the swarm once, and returns all violations so far. */
    private List<Violation> check(Checker checker) {
        checker.check(swarm);
        return checker.violations();
    }

    @Test
    void allCheckersAcceptAQuietSwarm() {
        Checkers checkers = new Checkers(
                FakeSwarm.bounds(), removals, List.of(new SendRateChecker(new SendBudget(32, 20, 0, 1))), true);
        swarm.calm = 10_000;
        for (int i = 0; i < 3; i++) {
            swarm.round++;
            checkers.checkCheap(swarm);
            checkers.check(swarm);
        }
        assertEquals(List.of(), checkers.violations());
    }

    @Test
    void aRestartedAgentMayBeReadyOnlyWithTheKeysOfItsPeers() {
        State full = swarm.state(swarm.entry("a", 1, "x"));
        assertEquals(List.of(), turnReady(full, full));
        assertEquals(1, turnReady(full, swarm.state()).size());
    }

    @Test
    void anUnreadyAgentMayAnswerOnlyFromADiskWithWhichItWasSynchronised() {
        Checker checker = new ReadinessChecker(Settings.lan().gossip());
        Arrays.fill(swarm.states, swarm.state(swarm.entry("a", 1, "x")));
        check(checker);
        swarm.states[2] = swarm.state();
        swarm.ready[2] = false;
        swarm.answersUnready[2] = true;
        for (int losses = 0; losses <= 1; losses++) {
            swarm.lives[2] = new Object();
            swarm.diskLosses[2] = losses;
            check(checker);
            assertEquals(losses, check(checker).size());
        }
    }

    private List<Violation> turnReady(State ofPeers, State own) {
        Checker checker = new ReadinessChecker(Settings.lan().gossip());
        Arrays.fill(swarm.states, ofPeers);
        check(checker);
        swarm.lives[2] = new Object();
        swarm.states[2] = swarm.state();
        swarm.ready[2] = false;
        check(checker);
        swarm.states[2] = own;
        swarm.ready[2] = true;
        return check(checker);
    }

    /** Rounds of 200 ms and a maximum drift of 10 s. */
    private Checker versions() {
        return new MonotonicVersionChecker(Settings.lan().gossip(), removals);
    }

    /** No peer accepts a version too far in the future, so an agent with a skewed clock corrects it. */
    @Test
    void onlyAVersionBeyondTheDriftLimitMayBeRetracted() {
        long startMillis = Swarm.EPOCH_NANOS / 1_000_000L;
        Checker checker = versions();
        swarm.states[1] = swarm.state(swarm.entry("k", startMillis + 30_000, "v"));
        check(checker);
        swarm.states[1] = swarm.state(swarm.entry("k", startMillis + 9_000, "v"));
        assertEquals(List.of(), check(checker));
        swarm.states[1] = swarm.state(swarm.entry("k", startMillis + 1_000, "v"));
        assertFalse(check(checker).isEmpty());
    }

    @Test
    void versionsMayOnlyRise() {
        Checker checker = versions();
        swarm.states[1] = swarm.state(swarm.entry("k", 5, "old"));
        check(checker);
        swarm.states[1] = swarm.state(swarm.entry("k", 6, "new"));
        assertEquals(List.of(), check(checker));
        swarm.states[1] = swarm.state(swarm.entry("k", 4, "older"));
        assertFalse(check(checker).isEmpty());
    }

    @Test
    void anEntryMustNotDisappear() {
        Checker checker = versions();
        swarm.states[1] = swarm.state(swarm.entry("k", 5, "v"));
        check(checker);
        swarm.states[1] = swarm.state();
        assertFalse(check(checker).isEmpty());
    }

    /** Returns whether agent 1 may lose a value while its watermark rises to 8. */
    private boolean mayDrop(Entry value, Runnable meanwhile) {
        Checker checker = new DurabilityChecker(GossipSettings.lan(), removals);
        removals.clear();
        swarm.states[1] = swarm.state(value);
        check(checker);
        swarm.states[1] = swarm.state().collect(Version.of(8, 0));
        meanwhile.run();
        return check(checker).isEmpty();
    }

    @Test
    void aWatermarkRemovesNoValueInAnyScope() {
        for (Scope scope : List.of(Scope.SWARM, Scope.GROUP)) {
            Origin origin = new Origin(Version.of(5, 0), 7, scope);
            assertFalse(mayDrop(Entry.put(origin, new byte[] {'k'}, new byte[1], swarm.hasher), () -> {}));
        }
    }

    @Test
    void onlyANewerTombstoneAtTheSameAgentRemovesAValue() {
        Event deleted = new Event.EntryWritten(swarm.tombstone("k", 6));
        assertTrue(mayDrop(swarm.entry("k", 5, "v"), () -> removals.observe(1, deleted)));
        assertFalse(mayDrop(swarm.entry("k", 5, "v"), () -> removals.observe(2, deleted)));
        assertFalse(mayDrop(swarm.entry("k", 7, "v"), () -> removals.observe(1, deleted)));
    }

    @Test
    void aStaleAgentMayRemoveWhatItSavesBelowTheWatermark() {
        Entry old = swarm.entry("old", 5, "v");
        Entry young = swarm.entry("young", 9, "v");
        Runnable saves = () -> removals.observe(1, new CollectionEvent.Reconciled(0, List.of(old, young)));
        assertTrue(mayDrop(old, saves));
        assertFalse(mayDrop(young, saves));
        assertFalse(mayDrop(swarm.entry("other", 5, "v"), saves));
    }

    @Test
    void aRestartLosesValuesOnlyWithTheDisk() {
        assertFalse(mayDrop(swarm.entry("k", 5, "v"), () -> swarm.lives[1] = "another"));
        assertTrue(mayDrop(swarm.entry("k", 5, "v"), () -> swarm.diskLosses[1]++));
    }

    @Test
    void aTombstoneMayDisappearBehindARaisedWatermark() {
        Checker checker = versions();
        swarm.states[1] = swarm.state(swarm.tombstone("k", 5));
        check(checker);
        swarm.states[1] = swarm.states[1].collect(Version.of(6, 0));
        assertEquals(List.of(), check(checker));
        swarm.states[1] = swarm.state().collect(Version.of(3, 0));
        assertFalse(check(checker).isEmpty(), "a watermark that falls");
    }

    @Test
    void anotherAgentsWatermarkJustifiesNoCollection() {
        Checker checker = versions();
        swarm.states[0] = swarm.state().collect(Version.of(8, 0));
        swarm.states[1] = swarm.state(swarm.tombstone("k", 7));
        check(checker);
        swarm.states[1] = swarm.state().collect(Version.of(6, 0));
        assertFalse(check(checker).isEmpty());
    }

    @Test
    void onlySeparatedAgentsGetLongerToAgreeAndNeedASeed() {
        swarm.states[2] = swarm.state(swarm.entry("k", 5, "v"));
        swarm.calm = 600;
        assertFalse(check(new ConvergenceChecker(10, 600)).isEmpty());
        Arrays.fill(swarm.rosters, FakeSwarm.roster(Status.DEAD));
        swarm.rosters[2] = Roster.empty();
        assertEquals(List.of(), check(new ConvergenceChecker(10, 600)));
        swarm.calm++;
        assertFalse(check(new ConvergenceChecker(10, 600)).isEmpty());
        swarm.seedsRun = false;
        assertEquals(List.of(), check(new ConvergenceChecker(10, 600)));
    }

    @Test
    void aRestartResetsTheVersionCheck() {
        Checker checker = versions();
        swarm.states[1] = swarm.state(swarm.entry("k", 5, "v"));
        check(checker);
        swarm.states[1] = swarm.state();
        swarm.lives[1] = "restarted";
        assertEquals(List.of(), check(checker));
    }

    @Test
    void entriesMustBeSealed() {
        swarm.states[0] = swarm.state(swarm.entry("k", 5, "v"));
        assertEquals(List.of(), check(new IntegrityChecker()));
        swarm.genuine = false;
        assertFalse(check(new IntegrityChecker()).isEmpty());
    }

    @Test
    void liveAgentsMustAgreeOnceTheBoundHasPassed() {
        swarm.states[2] = swarm.state(swarm.entry("k", 5, "v"));
        swarm.calm = 10;
        assertEquals(List.of(), check(new ConvergenceChecker(10, 0)));
        swarm.calm = 11;
        assertFalse(check(new ConvergenceChecker(10, 0)).isEmpty());
        swarm.running[2] = false;
        assertEquals(List.of(), check(new ConvergenceChecker(10, 0)), "the dead need not agree");
    }

    @Test
    void aRaisedWatermarkRestartsTheConvergenceBound() {
        Checker checker = new ConvergenceChecker(10, 0);
        swarm.calm = 100;
        swarm.round = 100;
        swarm.states[0] = swarm.state().collect(Version.of(6, 0));
        assertEquals(List.of(), check(checker));
        swarm.round = 110;
        assertEquals(List.of(), check(checker));
        swarm.round = 111;
        assertFalse(check(checker).isEmpty());
    }

    @Test
    void aPublishedResultRestartsTheConvergenceBound() {
        Checker checker = new ConvergenceChecker(10, 0);
        swarm.calm = 100;
        swarm.round = 100;
        byte[] key = AggregateKey.RESULT.of("disk").toArray();
        swarm.states[0] =
                swarm.state(Entry.put(new Origin(Version.of(6, 0), 1, Scope.SWARM), key, new byte[1], new Hasher()));
        assertEquals(List.of(), check(checker));
        swarm.round = 110;
        assertEquals(List.of(), check(checker));
        swarm.round = 111;
        assertFalse(check(checker).isEmpty());
    }

    @Test
    void aCrashMustBeDetectedInTime() {
        swarm.running[2] = false;
        swarm.calm = 20;
        assertEquals(List.of(), check(new FailureDetectionChecker(20, 1_000, 0)));
        swarm.calm = 21;
        assertFalse(check(new FailureDetectionChecker(20, 1_000, 0)).isEmpty());
        swarm.rosters[0] = FakeSwarm.roster(Status.DEAD);
        swarm.rosters[1] = FakeSwarm.roster(Status.DEAD);
        assertEquals(List.of(), check(new FailureDetectionChecker(20, 1_000, 0)));
    }

    @Test
    void aLiveAgentMustNotStayMarkedDead() {
        Checker checker = new FailureDetectionChecker(1_000, 30, 0);
        swarm.rosters[0] = FakeSwarm.roster(Status.DEAD);
        swarm.calm = 1_000;
        assertEquals(List.of(), check(checker), "just marked dead");
        swarm.round += 30;
        assertEquals(List.of(), check(checker), "for 30 rounds");
        swarm.round++;
        swarm.calm = 30;
        assertEquals(List.of(), check(checker), "one of them was not calm");
        swarm.calm = 31;
        assertFalse(check(checker).isEmpty());
    }

    @Test
    void eachRefutationRestartsTheBound() {
        Checker checker = new FailureDetectionChecker(1_000, 30, 0);
        swarm.calm = 1_000;
        Roster alive = swarm.rosters[0];
        for (int i = 0; i < 5; i++) {
            swarm.rosters[0] = FakeSwarm.roster(Status.DEAD);
            swarm.round += 20;
            assertEquals(List.of(), check(checker));
            swarm.rosters[0] = alive;
            swarm.round += 20;
            assertEquals(List.of(), check(checker));
        }
    }

    @Test
    void anAgentMustNotExceedItsDatagramLimit() {
        Checker checker = new BoundsChecker(FakeSwarm.bounds());
        swarm.sent[1] = FakeSwarm.bounds().datagramsPerRound();
        assertEquals(List.of(), check(checker));
        swarm.sent[1] += FakeSwarm.bounds().datagramsPerRound() + 1;
        assertFalse(check(checker).isEmpty());
    }

    @Test
    void anAgentInATreeMustNotExceedItsPerRoundLimits() {
        SendRateChecker checker = new SendRateChecker(new SendBudget(32, 20, 0, 1, 50_000));
        for (int round = 0; round < 3; round++) {
            swarm.sent[1] += 32;
            swarm.payloads[1] += 20;
            assertEquals(List.of(), check(checker));
        }
        swarm.sent[1] += 33;
        assertEquals(1, check(checker).size(), "datagrams");
        swarm.sent[2] += 21;
        swarm.payloads[2] += 21;
        assertEquals(2, check(checker).size(), "datagrams with entries");
        swarm.sent[2] += 25;
        swarm.bytesSent[2] += 49_000;
        assertEquals(3, check(checker).size(), "bytes, with the packet headers");
        assertEquals(33, checker.datagramsPeak());
        assertEquals(21, checker.payloadsPeak());
    }

    @Test
    void aGroupMustNotHaveTwoLeadersAtOnce() {
        Checker checker = new SingleLeaderChecker();
        swarm.led.set(0, List.of(5L, 6L));
        swarm.led.set(1, List.of(7L));
        assertEquals(List.of(), check(checker));
        swarm.led.set(1, List.of(6L));
        assertEquals(1, check(checker).size());
    }

    @Test
    void twoLeadersMustNotOverlapEvenBetweenRounds() {
        Checker checker = new SingleLeaderChecker();
        swarm.tenures.addAll(List.of(new Tenure(1, 5, 20, 30), new Tenure(0, 5, 10, 20), new Tenure(2, 6, 0, 40)));
        assertEquals(List.of(), check(checker));
        swarm.tenures.add(new Tenure(2, 5, 29, 40));
        assertEquals(1, check(checker).size());
    }

    @Test
    void anAgentMustNotExceedItsRoom() {
        Settings lan = Settings.lan();
        Limits tight = new Limits(512, 1_024, 1, 1 << 20);
        Settings settings = new Settings(lan.gossip(), lan.membership(), tight, lan.allowance(), lan.leaveNanos());
        Bounds bounds = Bounds.of(settings, FakeSwarm.AGENTS, 0, false, false);
        swarm.states[0] = swarm.state(swarm.entry("a", 1, "v"));
        assertEquals(List.of(), check(new BoundsChecker(bounds)));
        swarm.states[0] = swarm.state(swarm.entry("a", 1, "v"), swarm.entry("b", 1, "v"), swarm.entry("c", 1, "v"));
        assertFalse(check(new BoundsChecker(bounds)).isEmpty());
    }

    @Test
    void statesOfOneRootAreComparedByTheirEntries() {
        swarm.states[0] = swarm.state(swarm.entry("k", 5, "v"));
        swarm.states[2] = swarm.state(swarm.entry("k", 5, "v"));
        assertEquals(List.of(), check(new StateEqualityChecker()));
        swarm.states[2] = swarm.state(swarm.entry("k", 5, "v").sealed(new byte[] {1}));
        assertFalse(check(new StateEqualityChecker()).isEmpty(), "same root, different bytes");
    }

    @Test
    void manyViolationsAreCountedAndFewKept() {
        Checker checker = new ConvergenceChecker(0, 0);
        swarm.states[2] = swarm.state(swarm.entry("k", 5, "v"));
        swarm.calm = 1;
        for (int i = 0; i < 100; i++) {
            checker.check(swarm);
        }
        assertEquals(6, checker.violations().size());
        assertTrue(checker.violations().getLast().what().contains("95 more"));
    }
}
