package io.murmur.sim.engine;

import io.murmur.hierarchical.tree.group.TreeEvent;
import io.murmur.hierarchical.tree.model.SwarmTerm;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.random.SplitMix64;
import io.murmur.protocol.state.Scope;
import io.murmur.sim.network.Cut;
import io.murmur.sim.network.ZoneRange;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.function.BooleanSupplier;

/**
 * One seeded run in which a tree grows, shrinks, is partitioned and loses groups. It must end as one tree with one
 * acting leader, and with every write that a running agent held.
 */
final class TreeChurn {
    private static final int CAPACITY = 100;
    private static final int STEPS = 5;
    /** Covers two periods after which a group without a quorum is founded again. */
    private static final int SETTLE_SECONDS = 180;

    private final long seed;
    /** Whether no agent ever stops. Nothing should then stay lost. */
    private final boolean partitionsOnly;

    private final Random random;
    private final SmallTree tree;
    private final List<String> steps = new ArrayList<>();
    private final List<byte[]> writes = new ArrayList<>();
    private final List<Integer> crashed = new ArrayList<>();
    private final Map<Integer, SwarmTerm> known = new HashMap<>();
    /** The highest term in which an agent has acted for the swarm. */
    private long highest;
    /** Whether the swarm may be several trees, because it has not been one since a partition, a restart or the end of a unit. */
    private boolean divided = true;

    private boolean cut;

    TreeChurn(long seed, EventSink events) {
        this.seed = seed;
        partitionsOnly = seed % 4 == 0;
        random = new Random(SplitMix64.next(seed));
        int groupMax = random.nextInt(4, 9);
        int groupMin = random.nextInt(2, groupMax / 2 + 1);
        tree = new SmallTree(seed, CAPACITY, groupMax, groupMin, (agent, now, event) -> {
            divided |= event instanceof TreeEvent.Abandoned;
            events.observe(agent, now, event);
        });
        steps.add("groups of " + groupMin + " to " + groupMax);
    }

    /** Throws if a guarantee is broken. */
    void run() {
        try (tree) {
            tree.afterEachRound(this::checkTerms);
            tree.grow(random.nextInt(6, 60));
            settle();
            for (int step = 0; step < STEPS; step++) {
                write();
                tree.run(random.nextInt(3));
                step();
                writes.removeIf(key -> tree.running().stream().noneMatch(index -> holds(index, key)));
                tree.refreshSeeds();
                tree.run(random.nextInt(8) == 0 ? 70 : random.nextInt(1, 25));
            }
            heal();
            settle();
            await("every agent has every write", () -> writes.stream().allMatch(this::isEverywhere));
            resolveLosses();
        }
    }

    private void step() {
        List<Integer> running = tree.running();
        int some = random.nextInt(running.size());
        switch (partitionsOnly ? random.nextInt(4) : random.nextInt(9)) {
            case 0 -> tree.grow(note("grow", random.nextInt(1, 40)));
            case 4 -> pick(running, note("leave one by one", some)).forEach(this::leaveAndWait);
            case 5 -> someGroups("groups leave").forEach(tree::leave);
            case 6 -> pick(running, note("crash", some)).forEach(this::crash);
            case 8 -> someGroups("groups crash").forEach(this::crash);
            case 1 ->
                cut(new Cut.Random(random.nextLong(), note("cut per cent", random.nextInt(10, 51)) / 100.0, false));
            case 2 -> cut(new Cut.Off(new ZoneRange(0, note("cut below", running.get(some) + 1))));
            case 7 -> restart();
            default -> {
                if (cut) {
                    heal();
                } else if (running.size() > 1 && !partitionsOnly) {
                    tree.acting().stream().limit(1).forEach(leader -> crash(note("crash leader", leader)));
                }
            }
        }
    }

    private int note(String step, int number) {
        steps.add(tree.swarm.rounds() / SmallTree.ROUNDS_PER_SECOND + " s: " + step + " " + number);
        return number;
    }

    private <T> List<T> pick(List<T> from, int count) {
        List<T> shuffled = new ArrayList<>(from);
        Collections.shuffle(shuffled, random);
        return shuffled.subList(0, count);
    }

    private List<Integer> someGroups(String step) {
        List<List<Integer>> groups = List.copyOf(tree.groups().values());
        return pick(groups, note(step, random.nextInt(groups.size()))).stream()
                .flatMap(List::stream)
                .toList();
    }

    private void leaveAndWait(int index) {
        tree.leave(index);
        tree.run(1);
    }

    private void crash(int index) {
        crashed.add(index);
        tree.swarm.crash(index);
    }

    private void restart() {
        note("restart", crashed.size());
        crashed.forEach(tree::restart);
        divided |= !crashed.isEmpty();
        crashed.clear();
    }

    private void cut(Cut partition) {
        cut = true;
        divided = true;
        tree.cut(partition);
    }

    private void heal() {
        note("heal", 0);
        cut = false;
        tree.heal();
    }

    private void write() {
        byte[] key = {(byte) steps.size()};
        tree.swarm.put(pick(tree.running(), 1).getFirst(), key, key);
        writes.add(key);
    }

    private boolean holds(int index, byte[] key) {
        return tree.agent(index).state().get(Scope.SWARM.position(key, new Hasher())) != null;
    }

    private boolean isEverywhere(byte[] key) {
        return tree.running().stream().allMatch(index -> holds(index, key));
    }

    private void settle() {
        await("one tree with one leader", tree::isOne);
        divided = false;
    }

    private void resolveLosses() {
        if (partitionsOnly) {
            await("no group is lost, as no agent stopped", () -> tree.allKnowAsLost(Set.of()));
        }
        int operator = pick(tree.running(), 1).getFirst();
        await("all agents know the same lost groups", () -> tree.allKnowAsLost(tree.lost(operator)));
        await("the lost groups are forgotten", () -> {
            tree.lost(operator).forEach(group -> tree.forget(operator, group));
            return tree.allKnowAsLost(Set.of()) && tree.isOne();
        });
    }

    private void await(String what, BooleanSupplier condition) {
        check(tree.await(SETTLE_SECONDS, condition), "never happened: " + what);
    }

    private void checkTerms() {
        Set<List<Long>> generations = new HashSet<>();
        for (int index : tree.acting()) {
            SwarmTerm term = tree.view(index).leader().term();
            check(generations.add(List.of(term.group(), term.generation())), "two agents act in " + term);
            check(divided || term.value() >= highest, "agent " + index + " acts in " + term + " after " + highest);
            highest = Math.max(divided ? 0 : highest, term.value());
        }
        if (tree.swarm.rounds() % (5 * SmallTree.ROUNDS_PER_SECOND) == 0) {
            tree.running().forEach(this::checkKnownTerm);
            divided &= cut || !tree.isOne();
        }
    }

    /** No agent ever sees either part of the term go back, partitioned or not. */
    private void checkKnownTerm(int index) {
        SwarmTerm term = tree.view(index).leader().term();
        SwarmTerm before = known.getOrDefault(index, SwarmTerm.NONE);
        check(
                term.generation() >= before.generation() && term.term() >= before.term(),
                "agent " + index + " sees " + term + " after " + before);
        known.put(index, term);
    }

    private void check(boolean holds, String what) {
        if (!holds) {
            note("failed", 0);
            throw new AssertionError("seed " + seed + ": " + what + "\n" + steps + tree.describe());
        }
    }
}
