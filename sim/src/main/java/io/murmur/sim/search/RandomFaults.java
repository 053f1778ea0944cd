package io.murmur.sim.search;

import static io.murmur.sim.search.Draws.keys;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Draws the faults of a scenario, and notes what they imply for its expectations. */
final class RandomFaults {
    private static final List<String> KINDS = List.of(
            "partition",
            "partition",
            "oneWay",
            "loss",
            "crash",
            "crash",
            "leave",
            "rolling",
            "join",
            "sleep",
            "slow",
            "pause",
            "clock",
            "disk",
            "lie",
            "load");
    private static final List<String> BEHAVIOURS = List.of(
            "tampering",
            "silent",
            "hiding",
            "accusing",
            "flooding",
            "colluding",
            "impersonating",
            "usurping",
            "inventing",
            "replaying",
            "forging",
            "all");

    /** Long enough for the others to forget an agent, and to collect the tombstones that it lacks. */
    private static final int ABSENCE_ROUNDS = 650;

    private static final int CUT_ROUNDS = 15;

    private final Draws draws;
    private final Shape shape;
    private final List<Map<String, Object>> faults = new ArrayList<>();
    private final List<String> kinds = new ArrayList<>();
    private int end;
    private int lastCrash = -1;
    private int lastRestart = -1;
    private boolean losesDisks;
    private boolean moves;
    private boolean stepsAllClocks;
    private boolean groupsReturnLate;

    /**
     * What the faults apply to.
     *
     * @param regions the names of the regions; may be empty
     * @param ages whether dead members are forgotten within the run
     * @param mayLie whether pair keys may be used, without which nothing is promised against liars
     */
    record Shape(int agents, boolean tree, List<String> regions, boolean machines, boolean ages, boolean mayLie) {}

    /** Draws faults that begin in the {@code span} rounds from {@code start}. */
    RandomFaults(Draws draws, Shape shape, int start, int span) {
        this.draws = draws;
        this.shape = shape;
        for (int left = draws.oneOf(1, 2, 2, 3, 3, 4, 5); left > 0; left--) {
            String kind = draws.oneOf(KINDS);
            if ((shape.machines || !kind.equals("load")) && (shape.mayLie || !kind.equals("lie"))) {
                kinds.add(kind);
                // both sides of a partition must remember each other, or nothing reunites them
                int rounds = shape.ages ? draws.oneOf(3, 10, 30, 60) : draws.oneOf(3, 10, 30, 60, 100, 150, 350);
                int from = start + draws.below(span);
                draw(kind, from, from + rounds);
            }
        }
    }

    private void draw(String kind, int from, int to) {
        double share = draws.oneOf(10, 20, 33, 50) / 100.0;
        int count = Math.max(1, (int) (shape.agents * share));
        switch (kind) {
            case "partition", "oneWay" ->
                inRegionOr(during("partition", from, to, "oneWay", kind.equals("oneWay")), "share", share);
            case "loss" -> during(kind, from, to, "share", draws.oneOf(5, 20, 50, 100) / 100.0);
            case "load" -> during(kind, from, to, "share", draws.oneOf(50, 80, 95) / 100.0);
            case "crash" -> crash(from, to, count);
            case "leave" -> {
                at(kind, from, "count", Math.max(1, count / 2));
                if (draws.chance(0.5)) {
                    restart(returnAfter(to + 30));
                }
            }
            case "rolling" -> roll(from);
            case "join" -> {
                int rounds = Math.min(count, draws.oneOf(1, 10, 50));
                during(kind, from, from + rounds, "perRound", count / rounds);
            }
            case "clock" -> {
                boolean together = draws.chance(0.25);
                stepsAllClocks |= together;
                during(kind, from, to, "share", together ? 1 : Math.min(share, 0.33))
                        .putAll(keys("seconds", draws.oneOf(3, 20, 300, 3_600, 86_400), "together", together));
            }
            case "lie" ->
                during(kind, from, Math.min(to, from + 100), "count", 1).put("behaviour", draws.oneOf(BEHAVIOURS));
            default -> during(kind, from, to, "count", count);
        }
    }

    private void crash(int from, int to, int count) {
        boolean group = shape.tree && draws.chance(0.25);
        Map<String, Object> crash = at("crash", from);
        if (group) {
            crash.put("of", "group");
        } else {
            inRegionOr(crash, "count", draws.oneOf(1, count, count));
        }
        lastCrash = Math.max(lastCrash, from);
        if (crash.containsKey("count") && draws.chance(0.2)) {
            if (draws.chance(0.5)) {
                at("forget", to + 100);
            }
            return;
        }
        if (crash.containsKey("count") && from > CUT_ROUNDS && draws.chance(0.3)) {
            during("loss", from - CUT_ROUNDS, from, "share", 1.0); // leaves writes that only their disks have
        }
        int back = returnAfter(to);
        groupsReturnLate |= back > to && shape.tree;
        if (draws.chance(0.25)) { // one agent returns before the others
            restart(back).put("count", 1);
            back += draws.oneOf(5, 50);
        }
        restart(back);
        lastRestart = Math.max(lastRestart, back);
    }

    private int returnAfter(int round) {
        return shape.ages && draws.chance(0.5) ? round + ABSENCE_ROUNDS : round;
    }

    private void roll(int from) {
        int times = 2 + draws.below(4);
        Map<String, Object> again = keys("every", 40, "times", times);
        at("leave", from, "count", Math.max(1, shape.agents / 5), "inTurn", true)
                .putAll(again);
        restart(from + 30).putAll(again);
        end = Math.max(end, from + 40 * times);
    }

    private Map<String, Object> restart(int round) {
        boolean kept = draws.chance(0.8);
        Map<String, Object> restart = at("restart", round, "kept", kept);
        boolean moved = draws.chance(0.2);
        restart.put("moved", moved);
        moves |= moved;
        if (kept && draws.chance(0.15)) {
            restart.put("backupAge", Math.min(round - 1, draws.oneOf(20, 100, 400)));
        }
        losesDisks |= !kept || restart.containsKey("backupAge");
        return restart;
    }

    private void inRegionOr(Map<String, Object> fault, String key, Object value) {
        if (!shape.regions.isEmpty() && draws.chance(0.5)) {
            fault.put("region", draws.oneOf(shape.regions));
        } else {
            fault.put(key, value);
        }
    }

    private Map<String, Object> at(String kind, int round, Object... more) {
        return add(keys("kind", kind, "at", round), round + 1, more);
    }

    private Map<String, Object> during(String kind, int from, int to, Object... more) {
        return add(keys("kind", kind, "from", from, "to", to), to, more);
    }

    private Map<String, Object> add(Map<String, Object> fault, int to, Object... more) {
        fault.putAll(keys(more));
        faults.add(fault);
        end = Math.max(end, to);
        return fault;
    }

    List<Map<String, Object>> list() {
        return faults;
    }

    /** Returns the first round after all faults. */
    int end() {
        return end;
    }

    boolean has(String kind) {
        return kinds.contains(kind);
    }

    /**
     * Returns whether recovery may take minutes. Groups that are all behind give up following a watermark only after
     * seven polls. Each member that a liar invents takes a probe interval, and each group a minute.
     */
    boolean recoversSlowly() {
        return groupsReturnLate || has("lie");
    }

    boolean stepsAllClocks() {
        return stepsAllClocks;
    }

    /** Returns whether no agent can take a write with it. */
    boolean losesNothing() {
        return !has("crash") && !has("leave") && !has("rolling") && !has("lie");
    }

    /** Returns whether every crashed agent returns with its disk and address, so that no group may stay lost. */
    boolean allReturn() {
        return !moves && (lastCrash < 0 || (!losesDisks && lastRestart > lastCrash));
    }
}
