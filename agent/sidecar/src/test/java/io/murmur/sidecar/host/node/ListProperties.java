package io.murmur.sidecar.host.node;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static net.jqwik.api.Combinators.combine;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.management.ThreadMXBean;
import io.murmur.crdt.MergingValues;
import io.murmur.crdt.ValueChange;
import io.murmur.protocol.agent.EntryDraft;
import io.murmur.protocol.expiry.ExpiryRecord;
import io.murmur.protocol.expiry.Lifetime;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.Scope;
import io.murmur.protocol.wire.Bytes;
import io.murmur.sidecar.feature.kv.Entries;
import io.murmur.sidecar.feature.kv.KeyIndex;
import io.murmur.sidecar.feature.kv.KeyPrefixes;
import io.murmur.sidecar.feature.team.TeamEntries;
import io.murmur.sidecar.trust.access.Team;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.RandomDistribution;
import net.jqwik.api.Tuple;
import org.jspecify.annotations.Nullable;

/** Compares the index by key with a plain filter of an agent's state. A key's characters are its bytes. */
class ListProperties {
    private static final Comparator<Entry> BY_KEY = Comparator.comparing(ListProperties::key);

    sealed interface Step {}

    /** Writes or deletes the keys that are a stem and a number below {@code count}. The first is the stem alone. */
    record Write(Scope scope, String stem, int count, boolean deletes, long ttlMillis) implements Step {}

    record Add(String set, int count) implements Step {}

    record Pass(long millis) implements Step {}

    record Read(
            Scope scope, List<String> prefixes, @Nullable String after, int max) implements Step {}

    @Property(tries = 200)
    void theIndexAgreesWithAFilterOfTheState(@ForAll("steps") List<Step> steps) throws IOException {
        try (ModelledSwarm swarm = new ModelledSwarm(1, 1)) {
            KeyIndex index = new KeyIndex(() -> View.of(swarm.flushed(0), null));
            for (Step step : steps) {
                take(swarm, index, step);
            }
        }
    }

    /** Visiting an entry copies its key, so the allocated bytes count the visits. */
    @Example
    void aShortListVisitsNoOtherKeysTombstonesOrReservedEntries() throws IOException {
        ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        try (ModelledSwarm swarm = new ModelledSwarm(1, 1)) {
            KeyIndex index = new KeyIndex(() -> View.of(swarm.flushed(0), null));
            for (String stem : List.of("a", "b", "c")) {
                take(swarm, index, new Write(Scope.SWARM, stem, 5_000, false, 0));
            }
            take(swarm, index, new Write(Scope.SWARM, "a", 5_000, true, 0));
            take(swarm, index, new Add("set", 5_000));
            assertEquals(20_000, index.current().view().state().size(), 10);
            for (List<String> prefixes : List.of(List.<String>of(), List.of("a", "c"), List.of("b123"))) {
                long bytes = 0;
                for (int run = 0; run < 2; run++) { // the first loads classes
                    bytes = -threads.getCurrentThreadAllocatedBytes();
                    List<Entry> page = index.current().list(Scope.SWARM, prefixes(prefixes), null, 11);
                    bytes += threads.getCurrentThreadAllocatedBytes();
                    assertEquals(11, page.size());
                }
                assertTrue(bytes < 40_000, bytes + " bytes for " + prefixes);
            }
        }
    }

    private static void take(ModelledSwarm swarm, KeyIndex index, Step step) {
        switch (step) {
            case Write(Scope scope, String stem, int count, boolean deletes, long ttl) -> {
                for (int i = 0; i < count; i++) {
                    EntryDraft draft = new EntryDraft(
                            Bytes.of(bytes(i == 0 ? stem : stem + i)),
                            deletes ? new EntryDraft.Deletion() : new EntryDraft.Value(Bytes.utf8("v")),
                            scope,
                            new Lifetime(deletes || scope == Scope.AGENT ? 0 : ttl, false));
                    var _ = swarm.call(0, (agent, now) -> agent.write(now, draft));
                }
            }
            case Add(String set, int count) -> {
                for (int i = 0; i < count; i++) {
                    ValueChange change = ValueChange.add(set, "e" + i);
                    var _ = swarm.call(
                            0, (agent, now) -> MergingValues.of(agent).apply(agent, now, change));
                }
            }
            case Pass(long millis) -> swarm.pass(millis);
            case Read read -> {
                compareKeys(index.current(), read);
                compareTeam(index.current(), "a");
            }
        }
    }

    private static void compareKeys(KeyIndex.Snapshot index, Read read) {
        View view = index.view();
        boolean unfiltered = read.prefixes.stream().allMatch(String::isEmpty);
        List<Entry> matching = all(view, read.scope)
                .filter(entry -> unfiltered || read.prefixes.stream().anyMatch(key(entry)::startsWith))
                .toList();
        KeyPrefixes prefixes = prefixes(read.prefixes);
        String after = read.after;
        assertEquals(
                matching.stream()
                        .filter(entry -> view.isVisible(entry) && !(unfiltered && Entries.isReserved(entry)))
                        .filter(entry -> after == null || key(entry).compareTo(after) > 0)
                        .limit(read.max)
                        .toList(),
                index.list(read.scope, prefixes, after == null ? null : bytes(after), read.max));
        assertEquals(
                matching.stream()
                        .filter(entry -> !entry.isTombstone() && !Entries.isReserved(entry))
                        .toList(),
                index.values(read.scope, prefixes).toList());
    }

    private static void compareTeam(KeyIndex.Snapshot index, String team) {
        Predicate<Entry> counts =
                entry -> ExpiryRecord.is(entry) || Team.of(entry).equals(team);
        assertEquals(
                all(index.view(), Scope.SWARM).filter(counts).toList(),
                TeamEntries.candidates(index, team)
                        .filter(counts)
                        .sorted(BY_KEY)
                        .toList());
    }

    private static Stream<Entry> all(View view, Scope scope) {
        List<Entry> entries = new ArrayList<>();
        view.of(scope).forEach(scope, entries::add);
        return entries.stream().sorted(BY_KEY);
    }

    private static KeyPrefixes prefixes(List<String> texts) {
        return new KeyPrefixes(texts.stream().map(ListProperties::bytes).toList());
    }

    private static String key(Entry entry) {
        return new String(entry.keyBytes(), ISO_8859_1);
    }

    private static byte[] bytes(String key) {
        return key.getBytes(ISO_8859_1);
    }

    @Provide
    Arbitrary<List<Step>> steps() {
        Arbitrary<Scope> scopes = Arbitraries.of(Scope.SWARM, Scope.SWARM, Scope.SWARM, Scope.GROUP, Scope.AGENT);
        String[] stems = {"a", "a1", "a\0", "\0", "\0\7", "\u00ff", "team/a/", "team/ab/"};
        Arbitrary<String> starts = Arbitraries.frequencyOf(
                Tuple.of(3, Arbitraries.of(stems)), Tuple.of(1, Arbitraries.of("", "\0\1", "\0\3", "a25", "team/")));
        Arbitrary<Integer> counts = Arbitraries.of(1, 3, 40, 130, 300);
        Arbitrary<Boolean> deletes = Arbitraries.of(false, false, true);
        Arbitrary<Long> ttls = Arbitraries.of(0L, 0L, 1_000L, 30_000L);
        Arbitrary<Step> writes =
                combine(scopes, Arbitraries.of(stems), counts, deletes, ttls).as(Write::new);
        Arbitrary<Step> reads = combine(scopes, starts.list().ofMaxSize(3), starts.injectNull(0.5), counts)
                .as(Read::new);
        return Arbitraries.<Step>frequencyOf(
                        Tuple.of(6, writes),
                        Tuple.of(
                                1,
                                combine(Arbitraries.of("s", "team/a/s"), counts).as(Add::new)),
                        Tuple.of(2, Arbitraries.of(1_100L, 31_000L, 130_000L).map(Pass::new)),
                        Tuple.of(8, reads))
                .list()
                .ofMaxSize(40)
                .withSizeDistribution(RandomDistribution.uniform());
    }
}
