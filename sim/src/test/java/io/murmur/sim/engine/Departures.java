package io.murmur.sim.engine;

import io.murmur.hierarchical.tree.group.TopEvent;
import io.murmur.protocol.host.Event;
import io.murmur.protocol.roster.Status;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;

/** A tree whose agents leave in order, and the harm that this does. */
final class Departures implements AutoCloseable {
    final SmallTree tree;
    int deaths;
    int losses;
    /** The longest time for which most members of a group lacked a leader, or the swarm did. */
    int leaderlessRounds;

    private final Random random;
    private Map<Long, Integer> leaderless = Map.of();

    Departures(long seed, int agents, int spare, int groupMax, boolean pairKeys, EventSink events) {
        random = new Random(seed);
        tree = SmallTree.grown(seed, agents, spare, groupMax, pairKeys, (agent, now, event) -> {
            deaths += event instanceof Event.MemberChanged changed
                            && changed.member().status() == Status.DEAD
                    ? 1
                    : 0;
            losses += event instanceof TopEvent.GroupLost ? 1 : 0;
            events.observe(agent, now, event);
        });
        deaths = 0;
        losses = 0;
        tree.afterEachRound(this::measure);
    }

    private void measure() {
        Map<Long, Integer> next = new HashMap<>();
        tree.groups().forEach((group, members) -> {
            long now = tree.swarm.nowNanos();
            if (group != 0
                    && members.stream()
                            .allMatch(index -> tree.hierarchy(index).led(now).isEmpty())) {
                next.put(group, leaderless.getOrDefault(group, 0) + 1);
            }
        });
        if (tree.acting().isEmpty()) {
            next.put(0L, leaderless.getOrDefault(0L, 0) + 1);
        }
        leaderless = next;
        next.values().forEach(rounds -> leaderlessRounds = Math.max(leaderlessRounds, rounds));
    }

    List<Integer> pick(int count) {
        List<Integer> shuffled = new ArrayList<>(tree.running());
        Collections.shuffle(shuffled, random);
        return shuffled.subList(0, count);
    }

    /** Makes agents leave at once, and returns the rounds until all have stopped. */
    int stop(List<Integer> agents) {
        agents.forEach(tree::leave);
        int rounds = 0;
        for (; agents.stream().anyMatch(tree.swarm::running); rounds++) {
            tree.advance();
        }
        tree.refreshSeeds();
        return rounds;
    }

    /** Restarts all agents, some at a time. Returns the rounds that each batch took to stop. */
    List<Integer> restartAll(int batch) {
        List<Integer> all = tree.running();
        List<Integer> rounds = new ArrayList<>();
        for (int first = 0; first < all.size(); first += batch) {
            List<Integer> some = all.subList(first, Math.min(all.size(), first + batch));
            rounds.add(stop(some));
            some.forEach(tree::restart);
            tree.run(1);
        }
        return rounds;
    }

    /** Replaces some agents in each second. */
    void replace(int agents, int seconds) {
        for (int second = 0; second < seconds; second++) {
            pick(agents).forEach(tree::leave);
            tree.refreshSeeds();
            tree.start(agents);
            tree.run(1);
        }
    }

    @Override
    public void close() {
        tree.close();
    }
}
