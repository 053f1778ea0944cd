package io.murmur.hierarchical.query.index;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.hierarchical.query.facts.EntryFields;
import io.murmur.hierarchical.query.facts.FactNames;
import io.murmur.hierarchical.query.gather.question.InstanceRow;
import io.murmur.hierarchical.testing.GrownTree;
import io.murmur.protocol.testing.History;
import io.murmur.protocol.testing.Swarm;
import io.murmur.protocol.wire.Family;
import io.murmur.protocol.wire.Message;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** A grown tree with services, and the lookups of its agents. */
final class IndexedTree {
    static final long STEP = 50 * Swarm.MILLI;
    private static final long KEEP = 600 * Swarm.SECOND;

    final GrownTree tree;
    final Swarm swarm;
    private final Map<Key, Lookup> answers = new HashMap<>();
    private long datagrams;

    private record Key(int agent, String service) {}

    IndexedTree(int size, int groupMax, long seed) {
        tree = new GrownTree(size, groupMax, seed).settle();
        swarm = tree.swarm;
        swarm.history().clear();
    }

    void register(int agent, String service, String id, boolean healthy) {
        Map<String, String> fields = Map.of("healthy", Boolean.toString(healthy), "address", "10.0.0." + agent);
        tree.publish(agent, FactNames.service(service, id), new EntryFields(fields, Map.of()).encode());
    }

    void register(int agent, String service) {
        register(agent, service, service, true);
    }

    void watch(int agent, String service) {
        watch(agent, service, KEEP);
    }

    void watch(int agent, String service, long keepNanos) {
        swarm.act(agent, _ -> tree.hierarchy(agent).lookup(swarm.nowNanos(), service, keepNanos));
    }

    /** Runs the swarm, and records the answers. */
    void run(long nanos) {
        swarm.run(nanos);
        for (History.Observation seen : swarm.history().observations()) {
            if (seen.event() instanceof IndexEvent.Answered answered) {
                answers.put(new Key(seen.agent(), answered.service()), answered.lookup());
            } else if (seen.event() instanceof IndexEvent.Expired expired) {
                answers.remove(new Key(seen.agent(), expired.service()));
            }
        }
        datagrams += swarm.history().sendings().stream()
                .filter(sending -> sending.sent().messages().stream()
                        .anyMatch(message -> message instanceof Message.Extension extension
                                && extension.body().first() == Family.INDEX))
                .count();
        swarm.history().clear();
    }

    /** Runs until a condition holds, and fails if that takes longer than {@code nanosMax}. */
    void within(long nanosMax, String what, BooleanSupplier condition) {
        for (long waited = 0; !condition.getAsBoolean(); waited += STEP) {
            assertTrue(waited < nanosMax, what + " within " + nanosMax / Swarm.MILLI + " ms");
            run(STEP);
        }
    }

    /** Returns the number of the index's datagrams since the last call. */
    long datagrams() {
        long counted = datagrams;
        datagrams = 0;
        return counted;
    }

    boolean isAnswered(int agent, String service) {
        return answers.containsKey(new Key(agent, service));
    }

    Lookup answer(int agent, String service) {
        return Objects.requireNonNull(answers.get(new Key(agent, service)), "no answer at agent " + agent);
    }

    /** Returns the agents whose instances an agent lists. */
    Set<Integer> found(int agent, String service) {
        Set<Long> owners =
                answer(agent, service).rows().stream().map(InstanceRow::owner).collect(Collectors.toSet());
        return IntStream.range(0, swarm.size())
                .filter(index -> owners.contains(Swarm.member(index).id()))
                .boxed()
                .collect(Collectors.toSet());
    }

    /** Returns whether every running agent lists the instances of exactly these agents. */
    boolean allFind(String service, Collection<Integer> owners) {
        return all().stream()
                .allMatch(agent ->
                        isAnswered(agent, service) && found(agent, service).equals(Set.copyOf(owners)));
    }

    List<Integer> all() {
        return tree.agents(_ -> true);
    }

    List<Integer> groupOf(int member) {
        return tree.agents(agent -> swarm.group(agent) == swarm.group(member));
    }

    /** Returns the number of levels that an agent leads. */
    int leads(int agent) {
        return tree.hierarchy(agent).led(swarm.nowNanos()).size();
    }

    boolean hasLostGroup() {
        return all().stream()
                .flatMap(agent -> tree.hierarchy(agent).tree().directories().stream())
                .anyMatch(directory -> !directory.absent().isEmpty());
    }

    ServiceIndex.Usage usage(int agent) {
        return tree.hierarchy(agent).indexUsage();
    }
}
