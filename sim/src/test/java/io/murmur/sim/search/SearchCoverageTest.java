package io.murmur.sim.search;

import static java.util.Map.entry;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.murmur.protocol.agent.EntryDraft;
import io.murmur.protocol.agent.Settings;
import io.murmur.protocol.expiry.Lifetime;
import io.murmur.protocol.state.Scope;
import io.murmur.sim.scenario.Scenario;
import io.murmur.sim.scenario.Workload;
import java.lang.reflect.RecordComponent;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The search cannot find a fault that needs what it never draws. Each such gap is listed here, with its reason. */
class SearchCoverageTest {
    private static final String TIMING = "the checkers' deadlines assume the default";
    private static final String TRAFFIC = "it shapes traffic, and no guarantee depends on it";
    private static final String SEND_LIMIT = "it delays writes beyond the checkers' deadlines; ready scenarios set it";

    private static final Map<String, String> FIXED_SETTINGS = Map.ofEntries(
            entry("GossipSettings.fanout", "agents tune it, as they do by default; sweeps vary it"),
            entry("GossipSettings.intervalNanos", "it is the length of a round"),
            entry("GossipSettings.newsIntervalNanos", TRAFFIC),
            entry("GossipSettings.hotIntervalNanos", TRAFFIC),
            entry("GossipSettings.quietRounds", TIMING),
            entry("GossipSettings.quietIntervalNanosMax", TIMING),
            entry("GossipSettings.uniformShare", TRAFFIC),
            entry("GossipSettings.datagramsPerContact", TRAFFIC),
            entry("GossipSettings.repairsPerInterval", TRAFFIC),
            entry("GossipSettings.newsMax", SEND_LIMIT),
            entry("GossipSettings.driftNanosMax", "clock faults vary the offsets on both sides of it"),
            entry("GossipSettings.convergenceSamples", "the estimate decides nothing"),
            entry("MembershipSettings.probeIntervalNanos", TIMING),
            entry("MembershipSettings.probeTimeoutNanos", TIMING),
            entry("MembershipSettings.indirectProbes", TIMING),
            entry("MembershipSettings.suspicionScale", TIMING),
            entry("MembershipSettings.suspicionFactorMax", TIMING),
            entry("MembershipSettings.confirmations", TIMING),
            entry("MembershipSettings.eagerProbes", TIMING),
            entry("MembershipSettings.awarenessMax", TIMING),
            entry("MembershipSettings.joinRetryNanos", TIMING),
            entry("MembershipSettings.healIntervalNanos", TIMING),
            entry("MembershipSettings.membersMax", "a swarm that exceeds it is promised nothing"),
            entry("Limits.keyBytesMax", "it rejects a write before any agent stores it"),
            entry("Limits.valueBytesMax", "the search varies the values on both sides of it"),
            entry("Limits.stateBytesMax", "memoryBytesMax limits the same bytes, and a real agent reaches it first"),
            entry("Tuning.newsMax", SEND_LIMIT),
            entry("Tuning.payloadsMax", SEND_LIMIT),
            entry("Tuning.datagramsMax", SEND_LIMIT),
            entry("Tuning.bandwidth", SEND_LIMIT),
            entry("Tuning.slowdown", TIMING),
            entry("Workload.opinions", "they are ordinary values, which only the detectors of patterns tell apart"));

    private static final Map<String, Predicate<Scenario>> DRAWN_WRITES = Map.ofEntries(
            entry("Value", workload(each -> !each.hasLargeValues())),
            entry("LargeValue", workload(Workload::hasLargeValues)),
            entry("Deletion", workload(each -> each.deletes() > 0)),
            entry("Lifetime.millis", workload(each -> each.ending() > 0 && each.ttlMillisMax() > 14 * 86_400_000L)),
            entry("Lifetime.withOwner", workload(each -> each.ephemeral() > 0)),
            entry("SWARM", workload(Workload::writesAny)),
            entry("GROUP", scenario -> scenario.facts().perAgent() > 0),
            entry("merging", workload(each -> each.merging().perRound() > 0)));

    private static final Map<String, String> OMITTED_WRITES = Map.of(
            "Lifetime.withApplication", "the sidecar deletes such a key; to the kernel it only ends with its owner",
            "AGENT", "it never leaves its agent",
            "batches", "their entries spread and expire one by one",
            "conditional writes", "the sidecar checks the condition, and then writes as usual",
            "deferred seals", "simulated seals are made at once, so an entry takes the same room at every agent",
            "applications' owned keys", "only facts and expiry records are owned, and the audit follows neither",
            "applications' keys of scope group", "the audit follows scope swarm; facts are the group's only entries");

    /** Kinds of write that no type of the kernel enumerates. */
    private static final List<String> UNTYPED_WRITES = List.of(
            "merging",
            "batches",
            "conditional writes",
            "deferred seals",
            "applications' owned keys",
            "applications' keys of scope group");

    private static final List<Scenario> DRAWN = LongStream.range(0, 300)
            .mapToObj(seed -> RandomScenario.of(seed, Space.DEFAULT))
            .toList();

    private static Predicate<Scenario> workload(Predicate<Workload> condition) {
        return scenario -> condition.test(scenario.workload());
    }

    @Test
    void everySettingIsVariedOrListed() throws ReflectiveOperationException {
        Map<String, Set<Object>> values = new HashMap<>();
        for (Record each : DRAWN.stream().flatMap(SearchCoverageTest::settings).toList()) {
            for (RecordComponent component : each.getClass().getRecordComponents()) {
                values.computeIfAbsent(name(component), _ -> new HashSet<>())
                        .add(component.getAccessor().invoke(each));
            }
        }
        values.values().removeIf(drawn -> drawn.size() > 1);

        assertEquals(new TreeSet<>(FIXED_SETTINGS.keySet()), new TreeSet<>(values.keySet()));
    }

    private static Stream<Record> settings(Scenario scenario) {
        Settings agents = scenario.tuning().settings(scenario.fanout());
        return Stream.concat(
                Stream.of(
                        agents.gossip(), agents.membership(), agents.limits(), scenario.tuning(), scenario.workload()),
                scenario.tuning().limitsByAgent().stream());
    }

    private static String name(RecordComponent component) {
        return component.getDeclaringRecord().getSimpleName() + "." + component.getName();
    }

    @Test
    void everyKindOfWriteIsDrawnOrListed() {
        Set<String> kinds = new TreeSet<>(UNTYPED_WRITES);
        Stream.of(EntryDraft.Content.class.getPermittedSubclasses()).forEach(type -> kinds.add(type.getSimpleName()));
        Stream.of(Lifetime.class.getRecordComponents()).forEach(component -> kinds.add(name(component)));
        Stream.of(Scope.values()).forEach(scope -> kinds.add(scope.name()));
        kinds.removeIf(kind -> DRAWN.stream().anyMatch(DRAWN_WRITES.getOrDefault(kind, _ -> false)));

        assertEquals(new TreeSet<>(OMITTED_WRITES.keySet()), kinds);
    }
}
