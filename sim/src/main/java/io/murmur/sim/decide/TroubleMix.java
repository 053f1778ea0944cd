package io.murmur.sim.decide;

import static io.murmur.sim.decide.Timeline.MILLI;
import static io.murmur.sim.decide.Timeline.SECOND;

import io.murmur.protocol.random.SplitMix64;
import io.murmur.sim.decide.QuestionBatch.Answers;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.IntStream;

/**
 * Draws the questions and faults of a run from its seed. Faults overlap freely, but stay within the fault model: fewer
 * than a third of the voters are restored or permanently lost.
 */
final class TroubleMix {
    /** Troubles start within this time. */
    private static final long WINDOW_NANOS = 10 * SECOND;

    /** All troubles are over by this time. */
    private static final long OVER_NANOS = 22 * SECOND;

    /** The mean number of troubles in a run. A plan with fewer uses all of them. */
    private static final double TROUBLES_MEAN = 4;

    /** Long enough for most questions of a series to get their own block, even while a proposer is down. */
    private static final long BLOCK_NANOS = 500 * MILLI;

    private static final long HOUR_NANOS = 3_600 * SECOND;

    private final DecisionsPlan plan;
    private final SplittableRandom random;
    private final Set<TroubleKind> drawn = EnumSet.noneOf(TroubleKind.class);
    private final List<QuestionBatch> questions = new ArrayList<>();
    private final List<DecisionsFault> faults = new ArrayList<>();

    TroubleMix(DecisionsPlan plan) {
        this.plan = plan;
        this.random = new SplittableRandom(SplitMix64.mix(plan.seed()));
        for (TroubleKind kind : TroubleKind.values()) {
            if (plan.troubles().contains(kind)
                    && random.nextDouble(plan.troubles().size()) < TROUBLES_MEAN) {
                drawn.add(kind);
            }
        }
    }

    /** Returns the troubles of this seed. */
    List<TroubleKind> drawn() {
        return List.copyOf(drawn);
    }

    /** Returns the plan with the questions and faults of this seed. */
    DecisionsPlan draw() {
        if (!plan.troubles().isEmpty()) {
            addQuestions();
            drawn.forEach(this::add);
        }
        return plan.with(questions, faults);
    }

    private void addQuestions() {
        questions.add(QuestionBatch.accepted(agent(), 0, OVER_NANOS)); // open during all troubles
        for (int i = 0; i < 3; i++) {
            questions.add(QuestionBatch.accepted(agent(), randomTime(), random.nextLong(5 * SECOND)));
        }
        questions.add(
                new QuestionBatch(agent(), randomTime(), 1, 0, 5 * SECOND, Answers.SPLIT, 0, QuestionBatch.NEVER));
    }

    private void add(TroubleKind kind) {
        switch (kind) {
            case RESTART -> repeat(3, () -> faults.add(new DecisionsFault.Crash(span(5), someAgents())));
            case RESTORE -> addRestore();
            case ABSENCE -> addAbsence();
            case PARTITION -> repeat(2, () -> faults.add(new DecisionsFault.Partition(span(10), someAgents())));
            case LOSS ->
                faults.add(new DecisionsFault.Loss(span(10), random.nextDouble(0.3), random.nextLong(400 * MILLI)));
            case CANCEL -> addCancel();
            case REPLACE -> addReplace();
            case FORK -> addFork();
            case CLOCK -> addClock();
            case FLOOD ->
                questions.add(QuestionBatch.unanswered(
                        outsider(),
                        randomTime(),
                        random.nextInt(10, 40),
                        10 * MILLI,
                        random.nextLong(MILLI, 5 * SECOND)));
            case FORGET -> addForget();
        }
    }

    private void addRestore() {
        TimeSpan down = span(3);
        List<Integer> restored = pick(plan.agents(), tolerated());
        faults.add(new DecisionsFault.Restore(down, restored, random.nextLong(down.fromNanos() + 1)));
    }

    private void addAbsence() {
        List<Integer> voters = pick(plan.voters(), plan.voters());
        List<Integer> absent = new ArrayList<>(voters.subList(0, tolerated()));
        absent.addAll(range(plan.voters(), random.nextInt(plan.voters(), plan.agents())));
        long fromNanos = randomTime();
        int blocks = plan.settings().blocksKept() * 3 / 2 + random.nextInt(2, 8);
        long toNanos = addSeries(voters.getLast(), fromNanos, blocks, BLOCK_NANOS) + SECOND;
        faults.add(new DecisionsFault.Crash(new TimeSpan(fromNanos, toNanos), absent));
        // a restored voter may be barred, and then no other voter can be spared
        if (!drawn.contains(TroubleKind.RESTORE)) {
            List<Integer> lost = voters.subList(tolerated(), 2 * tolerated());
            faults.add(new DecisionsFault.Crash(new TimeSpan(toNanos + SECOND, Long.MAX_VALUE), lost));
        }
    }

    /** Adds questions that expire immediately. Returns when the last one is due. */
    private long addSeries(int author, long fromNanos, int count, long everyNanos) {
        QuestionBatch series = QuestionBatch.unanswered(author, fromNanos, count, everyNanos, MILLI);
        questions.add(series);
        return series.dueNanos();
    }

    private void addCancel() {
        TimeSpan cut = span(10);
        long lengthNanos = cut.toNanos() - cut.fromNanos();
        long atNanos = cut.fromNanos() + random.nextLong(lengthNanos / 2);
        Answers answers = List.of(Answers.values()).get(random.nextInt(Answers.values().length));
        long cancelAfterNanos = random.nextLong(lengthNanos / 2);
        questions.add(new QuestionBatch(
                agent(), atNanos, 1, 0, 10 * SECOND, answers, random.nextLong(lengthNanos), cancelAfterNanos));
        if (random.nextBoolean()) {
            faults.add(new DecisionsFault.Partition(cut, someAgents()));
        }
    }

    private void addReplace() {
        if (!drawn.contains(TroubleKind.FORK)) { // a fork also replaces voters
            repeat(2, () -> faults.add(new DecisionsFault.Replace(randomTime(), pick(outsider(), plan.voters()))));
        }
    }

    private void addFork() {
        int quorum = DecisionsPlan.quorum(plan.voters());
        List<Integer> voters = pick(plan.voters(), plan.voters());
        List<Integer> former = voters.subList(0, quorum);
        List<Integer> next = new ArrayList<>(voters.subList(quorum, plan.voters()));
        next.addAll(range(plan.voters(), plan.voters() + quorum));
        long atNanos = randomTime();
        faults.add(new DecisionsFault.Replace(atNanos, next));
        // The fork rejoins last. An agent that does not know the new voters cannot distinguish the two chains.
        TimeSpan apart = new TimeSpan(atNanos + SECOND, OVER_NANOS);
        faults.add(new DecisionsFault.Fork(apart, former, random.nextLong(atNanos + 1)));
        addSeries(former.getFirst(), apart.toNanos() - 5 * SECOND, random.nextInt(1, 20), 50 * MILLI);
    }

    private void addClock() {
        List<Integer> agents = random.nextBoolean() ? range(0, plan.agents()) : someAgents();
        long mostNanos = random.nextBoolean() ? 20 * SECOND : HOUR_NANOS;
        faults.add(new DecisionsFault.Clock(span(10), agents, random.nextLong(-mostNanos, mostNanos)));
    }

    private void addForget() {
        long askedNanos = randomTime() / 2;
        long goneNanos = askedNanos + 2 * SECOND;
        questions.add(QuestionBatch.accepted(outsider(), askedNanos, 0));
        faults.add(new DecisionsFault.Crash(new TimeSpan(goneNanos, Long.MAX_VALUE), List.of(outsider())));
        int results = plan.settings().closedMax() + random.nextInt(4, 12);
        long restartNanos = addSeries(random.nextInt(plan.voters()), goneNanos, results, MILLI) + SECOND;
        for (int agent : pick(outsider(), outsider())) {
            faults.add(new DecisionsFault.Crash(new TimeSpan(restartNanos, restartNanos + MILLI), List.of(agent)));
            restartNanos += 5 * SECOND / plan.agents();
        }
    }

    private void repeat(int timesMax, Runnable action) {
        for (int times = random.nextInt(1, timesMax + 1); times > 0; times--) {
            action.run();
        }
    }

    private int tolerated() {
        return plan.voters() - DecisionsPlan.quorum(plan.voters());
    }

    /** Returns the last observer, which never becomes a voter. */
    private int outsider() {
        return plan.agents() - 1;
    }

    private int agent() {
        return random.nextInt(plan.agents());
    }

    private List<Integer> someAgents() {
        return pick(plan.agents(), random.nextInt(1, plan.agents() + 1));
    }

    /** Returns {@code count} random indexes below {@code among}, in random order. */
    private List<Integer> pick(int among, int count) {
        List<Integer> all = new ArrayList<>(range(0, among));
        Collections.shuffle(all, random);
        return List.copyOf(all.subList(0, count));
    }

    private static List<Integer> range(int from, int to) {
        return IntStream.range(from, to).boxed().toList();
    }

    private long randomTime() {
        return random.nextLong(WINDOW_NANOS / MILLI) * MILLI;
    }

    private TimeSpan span(int secondsMax) {
        long fromNanos = randomTime();
        return new TimeSpan(fromNanos, fromNanos + random.nextLong(100, secondsMax * 1_000L) * MILLI);
    }
}
