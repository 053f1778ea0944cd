package io.murmur.sidecar.host.node;

import static io.murmur.sidecar.host.node.ModelledSwarm.RETENTION_MILLIS;
import static net.jqwik.api.Combinators.combine;

import io.murmur.crdt.ValueChange;
import io.murmur.crdt.part.ValueKind;
import io.murmur.sidecar.host.node.ApiModel.Step;
import io.murmur.sidecar.host.store.StoreException;
import java.io.IOException;
import java.util.List;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.RandomDistribution;
import net.jqwik.api.Tag;
import net.jqwik.api.Tuple;
import net.jqwik.api.constraints.IntRange;

class ApiModelProperties {
    private static final int AGENTS_MAX = 3;

    @Property(tries = 60)
    void oneClientSeesPlainCollectionsThroughDeletionsExpiriesAndRestarts(
            @ForAll @IntRange(min = 1, max = AGENTS_MAX) int agents,
            @ForAll("steps") List<Step> steps,
            @ForAll byte seed)
            throws IOException, StoreException {
        try (ModelledSwarm swarm = new ModelledSwarm(agents, seed)) {
            ApiModel model = new ApiModel(swarm);
            for (Step step : steps) {
                model.take(step);
            }
            for (int agent = 0; agent < agents; agent++) {
                model.take(new ApiModel.Use(agent));
            }
            model.take(new ApiModel.Pass(6 * RETENTION_MILLIS)); // for folding and collection
            model.take(new ApiModel.Use(0));
        }
    }

    @Example
    void aCounterThatIsDeletedDuringAFoldStartsAtZero() throws IOException, StoreException {
        for (int client = 0; client < AGENTS_MAX; client++) {
            try (ModelledSwarm swarm = new ModelledSwarm(AGENTS_MAX, 1)) {
                ApiModel model = new ApiModel(swarm);
                model.take(new ApiModel.Add("counter", -146));
                model.take(new ApiModel.Use(client));
                swarm.passUntilDisagreement();
                model.take(new ApiModel.Change(new ValueChange.DeleteCounter("counter")));
                model.take(new ApiModel.Add("counter", -56));
                model.take(new ApiModel.Restart(true, 0));
            }
        }
    }

    @Tag("campaign")
    @Property(tries = 3_000)
    void thousandsOfClientsSeePlainCollections(
            @ForAll @IntRange(min = 1, max = AGENTS_MAX) int agents,
            @ForAll("steps") List<Step> steps,
            @ForAll byte seed)
            throws IOException, StoreException {
        oneClientSeesPlainCollectionsThroughDeletionsExpiriesAndRestarts(agents, steps, seed);
    }

    @Provide
    Arbitrary<List<Step>> steps() {
        Arbitrary<String> keys = Arbitraries.of(ApiModel.KEYS);
        Arbitrary<Integer> agents = Arbitraries.integers().between(0, AGENTS_MAX - 1);
        // On both sides of coalescing, the drift limit, half a retention, collection and folding.
        Arbitrary<Long> times = Arbitraries.of(0L, 50L, 300L, 2_000L, 12_000L, 25_000L, 50_000L, 130_000L);
        Arbitrary<Long> ttls = Arbitraries.of(0L, 1_000L, 15_000L, 30_000L, 100_000L);
        return Arbitraries.<Step>frequencyOf(
                        Tuple.of(6, combine(keys, numbers(), ttls).as(ApiModel.Put::new)),
                        Tuple.of(2, keys.map(ApiModel.Delete::new)),
                        Tuple.of(6, combine(names("counter"), numbers()).as(ApiModel.Add::new)),
                        Tuple.of(14, changes().map(ApiModel.Change::new)),
                        Tuple.of(4, Arbitraries.just(new ApiModel.Read())),
                        Tuple.of(7, times.map(ApiModel.Pass::new)),
                        Tuple.of(4, agents.map(ApiModel.Use::new)),
                        Tuple.of(1, agents.map(ApiModel.Stop::new)),
                        Tuple.of(2, combine(Arbitraries.of(false, true), times).as(ApiModel.Restart::new)))
                .list()
                .ofMaxSize(100)
                .withSizeDistribution(RandomDistribution.uniform());
    }

    private static Arbitrary<ValueChange> changes() {
        Arbitrary<String> elements = Arbitraries.of("x", "y");
        return Arbitraries.oneOf(
                names("counter").map(ValueChange.DeleteCounter::new),
                combine(names("set"), elements).as(ValueChange::add),
                combine(names("set"), elements)
                        .as((set, element) -> new ValueChange.Remove(ValueKind.SET, set, element)),
                combine(names("map"), elements, numbers())
                        .as((map, field, value) ->
                                new ValueChange.Put(ValueKind.MAP, map, field, ApiModel.bytes("v" + value))),
                combine(names("map"), elements).as((map, field) -> new ValueChange.Remove(ValueKind.MAP, map, field)),
                combine(Arbitraries.of(ValueKind.MAXIMUM, ValueKind.MINIMUM), numbers())
                        .as((kind, number) -> new ValueChange.Offer(kind, kind.name(), number)));
    }

    /** Few names, so that steps meet. The kinds compete for one of them. */
    private static Arbitrary<String> names(String own) {
        return Arbitraries.frequency(Tuple.of(3, own), Tuple.of(1, "shared"));
    }

    private static Arbitrary<Integer> numbers() {
        return Arbitraries.integers().between(-99, 99);
    }
}
