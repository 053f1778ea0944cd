package io.murmur.sim.search;

import static io.murmur.sim.search.Draws.keys;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Draws the faults of a scenario, and notes what they imply for its expectations. */
final class RandomFaults {
    private static final List<String> KINDS = List.of(
            "partition",
            "partition",
            "oneWay",
            "loss",
            "crash",
            "crash",
            "powerCut",
            "powerCut",
            "restartBehind",
            "reshape",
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

    /** What else happens to late agents. Joins and leaves make their groups split and merge. */
    private static final List<String> KINDS_WHILE_LATE =
            List.of("join", "join", "reshape", "rolling", "crash", "pause", "partition", "oneWay");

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

    /** Three short retentions, after the minute that restarted agents wait for an established peer. */
    private static final int LONG_ROUNDS = 800;

    /** By then the swarm has noticed every absence. */
    private static final int FORGET_AFTER_ROUNDS = 400;

    /** Lateness outlasts the pauses and lost disks, and the elections that follow them. */
    private static final int LATE_ROUNDS = 100;

    /** Replacing all agents of a large swarm would make a run slow. */
    private static final int REPLACED_MAX = 24;

    private static final int NEVER = 1_000_000;

    private final Draws draws;
    private final Shape shape;
    private final FaultList faults = new FaultList();
    private final List<String> kinds = new ArrayList<>();
    private int lastCrash = -1;
    private int lastRestart = -1;
    private boolean losesDisks;
    private boolean staysApart;
    private @Nullable Span divided;
    private boolean absentForLong;
    private boolean stepsAllClocks;

    /**
     * What the faults apply to.
     *
     * @param regions the names of the regions; may be empty
     * @param late whether to combine lateness, pauses and lost disks; needs regions, and a machine for each agent
     * @param ages whether dead members are forgotten within the run
     * @param crowded whether agents collect tombstones for lack of room
     * @param mayLie whether pair keys may be used, without which nothing is promised against liars
     * @param replaces whether new agents also replace old ones
     */
    record Shape(
            int agents,
            boolean tree,
            List<String> regions,
            boolean machines,
            boolean late,
            boolean ages,
            boolean crowded,
            boolean mayLie,
            boolean obstacles,
            boolean replaces) {}

    record Span(int from, int to) {}

    /** Draws faults that begin in the {@code span} rounds from {@code start}. */
    RandomFaults(Draws draws, Shape shape, int start, int span) {
        this.draws = draws;
        this.shape = shape;
        if (shape.late) {
            delay(start, start + span + LATE_ROUNDS);
            for (int left = draws.oneOf(1, 2, 3); left > 0; left--) {
                pauseAndLoseDisk(start + draws.below(span));
            }
        }
        List<String> usual = shape.late ? KINDS_WHILE_LATE : KINDS;
        for (int left = shape.late ? draws.below(3) : draws.oneOf(1, 2, 2, 3, 3, 4, 5); left > 0; left--) {
            String kind = draws.oneOf(shape.obstacles && draws.chance(0.2) ? List.of("lie", "sleep") : usual);
            if ((shape.machines || !kind.equals("load")) && (shape.mayLie || !kind.equals("lie"))) {
                kinds.add(kind);
                // both sides of a partition must remember each other, or nothing reunites them
                int rounds = shape.ages ? draws.oneOf(3, 10, 30, 60) : draws.oneOf(3, 10, 30, 60, 100, 150, 350);
                int from = start + draws.below(span);
                draw(kind, from, from + rounds);
            }
        }
        if (shape.replaces) {
            replace(start + draws.below(span));
        }
        // the agents behind NAT need some that are not
        if (stopsAll() || (shape.obstacles && !keepsAllRunning())) {
            restartAll(faults.end() + 30);
        }
        if (!shape.ages && !has("lie") && draws.chance(0.04)) {
            staysApart = true;
            int from = start + draws.below(span);
            inRegionOr(faults.add(keys("kind", "partition", "from", from, "to", NEVER), from + 1), "share", 0.5);
        } else if (leavesAbsences() && !shape.ages) {
            faults.at("forget", faults.end() + FORGET_AFTER_ROUNDS);
        }
        list().stream()
                .filter(fault -> "leave".equals(fault.get("kind")))
                .forEach(leave -> leave.put("kept", restarts()));
    }

    private void draw(String kind, int from, int to) {
        double share = draws.oneOf(10, 20, 33, 50) / 100.0;
        int count = Math.max(1, (int) (shape.agents * share));
        switch (kind) {
            case "partition", "oneWay" ->
                inRegionOr(
                        faults.during(
                                "partition",
                                from,
                                draws.chance(0.15) ? outlast(to) : to,
                                "oneWay",
                                kind.equals("oneWay")),
                        "share",
                        share);
            case "loss" -> faults.during(kind, from, to, "share", draws.oneOf(5, 20, 50, 100) / 100.0);
            case "load" -> faults.during(kind, from, to, "share", draws.oneOf(50, 80, 95) / 100.0);
            case "crash" -> crash(from, to, count);
            case "powerCut" -> cutPower(from, to);
            case "restartBehind" -> restartBehindPartition(from, to, share);
            case "reshape" -> crashWhileReshaping(from, to, count);
            case "leave" -> {
                boolean returns = draws.chance(0.5);
                faults.at(kind, from, "count", returns && share < 0.3 ? shape.agents - count : Math.max(1, count / 2));
                if (returns) {
                    restart(returnAfter(to + 30));
                }
            }
            case "rolling" -> roll(from);
            case "join" -> {
                int rounds = Math.min(count, draws.oneOf(1, 10, 50));
                faults.during(kind, from, from + rounds, "perRound", count / rounds);
            }
            case "clock" -> {
                boolean together = draws.chance(0.25);
                stepsAllClocks |= together;
                faults.during(kind, from, to, "share", together ? 1 : Math.min(share, 0.33))
                        .putAll(keys("seconds", draws.oneOf(3, 20, 300, 3_600, 86_400), "together", together));
            }
            case "lie" ->
                faults.during(kind, from, Math.min(to, from + 100), "count", 1)
                        .put(
                                "behaviour",
                                shape.obstacles && draws.chance(0.7) ? "misrouting" : draws.oneOf(BEHAVIOURS));
            case "sleep" ->
                faults.during(
                        kind,
                        from,
                        shape.ages ? to : returnAfter(to),
                        "count",
                        count,
                        "moved",
                        shape.obstacles && draws.chance(0.7));
            default -> faults.during(kind, from, to, "count", count);
        }
    }

    /** Makes the agents of one, two or all regions late by about 50 ms to 1 s. The others stay punctual. */
    private void delay(int from, int to) {
        for (String region : shape.regions.subList(0, draws.oneOf(1, 2, 2, 3))) {
            if (draws.chance(0.5)) {
                faults.during("load", from, to, "region", region, "share", draws.oneOf(990, 995, 997) / 1_000.0);
            } else {
                faults.during("slow", from, to, "region", region, "oneRoundIn", draws.oneOf(2, 2, 3, 4, 6));
            }
        }
        kinds.add("slow");
    }

    /** A voter forgets its vote while a leader may be paused or cut off, and returns before that leader gives up. */
    private void pauseAndLoseDisk(int from) {
        kinds.addAll(List.of("pause", "crash"));
        int count = Math.max(1, shape.agents / draws.oneOf(2, 3, 10));
        faults.during("pause", from, from + draws.oneOf(3, 8, 15, 30, 50), "count", count);
        int crash = from + draws.below(30);
        int back = crash + draws.oneOf(1, 3, 10);
        faults.at("crash", crash, "count", draws.oneOf(1, Math.max(1, shape.agents / 10)));
        faults.at("restart", back, "kept", false, "renewed", draws.chance(0.3));
        lastCrash = Math.max(lastCrash, crash);
        lastRestart = Math.max(lastRestart, back);
        losesDisks = true;
        if (draws.chance(0.5)) {
            kinds.add("partition");
            inRegionOr(faults.during("partition", from, back), "share", 0.33);
            inRegionOr(faults.during("partition", back, back + draws.oneOf(10, 30)), "share", 0.33);
        }
    }

    private void crash(int from, int to, int count) {
        boolean group = shape.tree && draws.chance(0.25);
        Map<String, Object> crash = faults.at("crash", from);
        if (group) {
            crash.put("of", "group");
        } else {
            inRegionOr(crash, "count", draws.oneOf(1, count, count));
        }
        lastCrash = Math.max(lastCrash, from);
        if (crash.containsKey("count") && draws.chance(0.2)) {
            return;
        }
        if (crash.containsKey("count") && from > CUT_ROUNDS && draws.chance(0.3)) {
            faults.during("loss", from - CUT_ROUNDS, from, "share", 1.0); // leaves writes that only their disks have
        }
        int back = returnAfter(to);
        if (draws.chance(0.25)) { // one agent returns before the others
            restart(back).put("count", 1);
            back += draws.oneOf(5, 50);
        }
        restartAll(back);
    }

    /** All agents stop. They return at once or in turns, and perhaps before the link between two sites does. */
    private void cutPower(int from, int to) {
        faults.at("crash", from, "share", 1);
        lastCrash = Math.max(lastCrash, from);
        int back = Math.min(to, from + 60);
        int turns = draws.oneOf(1, 1, 2, 3, 5);
        int apart = shape.ages ? 10 : draws.oneOf(5, 40, 150, 400);
        for (int turn = 1; turn < turns; turn++, back += apart) {
            restart(back).put("count", Math.max(1, shape.agents / turns));
        }
        restartAll(back);
        if (draws.chance(0.4)) {
            inRegionOr(faults.during("partition", from, outlast(back)), "share", 0.5);
            divided = new Span(from, Math.min(back, from + 150));
        }
    }

    /** One side of a partition restarts, or agents on both. */
    private void restartBehindPartition(int from, int to, double share) {
        int crash = Math.min(to, from + 100);
        Map<String, Object> partition = faults.during("partition", from, outlast(crash));
        inRegionOr(partition, "share", share);
        Object region = partition.get("region");
        faults.at("crash", crash)
                .putAll(region == null ? keys("share", draws.oneOf(50, 90) / 100.0) : keys("region", region));
        lastCrash = Math.max(lastCrash, crash);
        restartAll(crash + 10);
        divided = new Span(from, crash + 10);
    }

    /** Groups split within seconds of many joins, and merge 5 s after many leaves. */
    private void crashWhileReshaping(int from, int to, int count) {
        boolean splits = draws.chance(0.5);
        kinds.add(splits ? "join" : "leave");
        if (splits) {
            faults.during("join", from, from + 1, "perRound", Math.min(shape.agents, 100));
        } else {
            faults.at("leave", from, "count", shape.agents / 2);
        }
        int delay = (splits ? 2 : 28) + draws.below(15);
        if (draws.chance(0.3)) {
            cutPower(from + delay, to + delay);
        } else {
            crash(from + delay, to + delay, count);
        }
    }

    /** Returns the end of a partition that goes on after a round. Its sides must not forget each other. */
    private int outlast(int round) {
        return round + (shape.ages ? 30 : draws.oneOf(100, LONG_ROUNDS, LONG_ROUNDS));
    }

    private void restartAll(int round) {
        restart(round);
        lastRestart = Math.max(lastRestart, round);
    }

    private int returnAfter(int round) {
        boolean late = draws.chance(shape.ages || shape.crowded ? 0.6 : 0.1);
        absentForLong |= late && shape.ages;
        return late ? round + ABSENCE_ROUNDS : round;
    }

    private void replace(int from) {
        kinds.addAll(List.of("replace", "join", "leave"));
        int count = Math.min(shape.agents * draws.oneOf(1, 2), REPLACED_MAX);
        faults.during("replace", from, from + count * draws.oneOf(2, 10), "count", count, "atOnce", draws.oneOf(1, 2));
    }

    private void roll(int from) {
        int times = 2 + draws.below(4);
        Map<String, Object> again = keys("every", 40, "times", times);
        faults.at("leave", from, "count", Math.max(1, shape.agents / 5), "inTurn", true)
                .putAll(again);
        restart(from + 30).putAll(again);
        faults.extendTo(from + 40 * times);
    }

    private Map<String, Object> restart(int round) {
        boolean kept = draws.chance(0.88);
        Map<String, Object> restart =
                faults.at("restart", round, "kept", kept, "renewed", !kept, "moved", draws.chance(0.2));
        restart.put("staleSeeds", draws.chance(0.4));
        if (kept && draws.chance(0.1)) {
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

    List<Map<String, Object>> list() {
        return faults.list();
    }

    /** Returns the first round after all faults. */
    int end() {
        return faults.end();
    }

    boolean has(String kind) {
        return kinds.contains(kind);
    }

    boolean stepsAllClocks() {
        return stepsAllClocks;
    }

    boolean keepsAllRunning() {
        return lastCrash < 0
                && Stream.of("leave", "rolling", "sleep", "pause", "slow").noneMatch(this::has);
    }

    boolean renewsIdentities() {
        return list().stream().anyMatch(fault -> Boolean.TRUE.equals(fault.get("renewed")));
    }

    /** Returns whether the swarm ends partitioned. */
    boolean staysApart() {
        return staysApart;
    }

    /** Returns whether members may stay dead until they are forgotten. So does one whose leave a fault conceals. */
    boolean leavesAbsences() {
        return !allReturn() || (kinds.size() > 1 && (has("leave") || has("rolling")));
    }

    /** Returns the rounds from a partition until its sides have restarted, or null if there is none like that. */
    @Nullable
    Span divided() {
        return divided;
    }

    /** Returns whether no agent can take a write with it. */
    boolean losesNothing() {
        return allReturn()
                && !has("lie")
                && !has("replace")
                && !absentForLong
                && list().stream().noneMatch(this::leavesForGood);
    }

    /** Returns whether the swarm waits for every agent that returns. */
    boolean awaitsAll() {
        // agents on empty disks that find only each other are a new swarm
        boolean strangers = renewsIdentities()
                && Stream.of("partition", "oneWay", "powerCut", "restartBehind", "reshape")
                        .anyMatch(this::has);
        return !absentForLong
                && !has("lie")
                && !has("clock")
                && !strangers
                && list().stream().noneMatch(fault -> fault.containsKey("backupAge"));
    }

    /** Returns whether the swarm keeps its tombstones to the end, for agents that have left. */
    boolean awaitsLeavers() {
        return restarts() && (has("leave") || has("rolling"));
    }

    private boolean restarts() {
        return rounds("restart").findAny().isPresent();
    }

    /** Returns whether no honest agent may be left. */
    private boolean stopsAll() {
        long liars =
                list().stream().filter(fault -> "lie".equals(fault.get("kind"))).count();
        int last = rounds("restart").max().orElse(0);
        return list().stream()
                        .filter(fault -> leavesForGood(fault)
                                || ("crash".equals(fault.get("kind")) && (Integer) fault.getOrDefault("at", 0) >= last))
                        .mapToInt(fault -> (Integer) fault.getOrDefault("count", 0))
                        .sum()
                >= shape.agents - liars;
    }

    private boolean leavesForGood(Map<String, Object> fault) {
        return "leave".equals(fault.get("kind"))
                && fault.get("at") instanceof Integer at
                && rounds("restart").noneMatch(back -> back >= at + 30);
    }

    private IntStream rounds(String kind) {
        return list().stream().filter(fault -> kind.equals(fault.get("kind"))).mapToInt(fault ->
                (Integer) fault.getOrDefault("at", 0));
    }

    /** Returns whether every crashed agent returns with all that it had. */
    private boolean allReturn() {
        boolean outdated = has("disk") && restarts();
        return !losesDisks && !outdated && (lastCrash < 0 || lastRestart > lastCrash);
    }
}
