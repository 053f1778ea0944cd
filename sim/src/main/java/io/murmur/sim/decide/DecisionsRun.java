package io.murmur.sim.decide;

import static io.murmur.sim.decide.Timeline.SECOND;

import io.murmur.protocol.merkle.Hash;
import io.murmur.voting.chain.DecisionEvent;
import io.murmur.voting.proof.Certificate;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One deterministic run of whole agents. After the last fault a voter asks one more question, which all accept. The run
 * ends when no question is open.
 */
public final class DecisionsRun {
    /** How long the voters have to close all questions after the last fault. */
    private static final long GRACE_NANOS = 120 * SECOND;

    /** How long a tree has to form before the first voters are named. */
    private static final long TREE_NANOS = 30 * SECOND;

    private static final long POLL_NANOS = SECOND / 2;

    private final List<TroubleKind> troubles;
    private final DecisionsPlan plan;
    private final DecisionsSwarm swarm;
    private final Timeline time;
    private final SimulatedAuthority authority;
    private final DecisionsFaultInjector injector;
    private final QuestionWorkload workload;
    private final OneResultChecker oneResult = new OneResultChecker();
    private final OpenQuestionChecker openQuestions;
    private final Set<DecidingAgent> knowLastResult = new HashSet<>();
    private @Nullable Hash lastQuestion;
    private boolean isSettled;
    private int rounds;
    private int countersigned;
    private long startNanos;

    private DecisionsRun(DecisionsPlan given) {
        TroubleMix mix = new TroubleMix(given);
        troubles = mix.drawn();
        plan = mix.draw();
        swarm = new DecisionsSwarm(plan, this::onResult);
        time = swarm.time();
        authority = new SimulatedAuthority(swarm, plan.seed());
        injector = new DecisionsFaultInjector(swarm, authority);
        openQuestions = new OpenQuestionChecker(swarm, plan, oneResult);
        workload = new QuestionWorkload(swarm, oneResult::hasResult, openQuestions);
    }

    /** Simulates a plan until all questions are closed, one has two results, or the run times out. */
    public static DecisionsResult of(DecisionsPlan plan) {
        long wallNanos = System.nanoTime();
        DecisionsRun run = new DecisionsRun(plan);
        try (DecisionsSwarm _ = run.swarm) {
            return run.result(run.violations(), System.nanoTime() - wallNanos);
        }
    }

    /** Plays the run. An exception is reported with its seed, like any other violation. */
    private List<String> violations() {
        try {
            return play();
        } catch (RuntimeException thrown) {
            Throwable bug = Objects.requireNonNullElse(thrown.getCause(), thrown); // the engine wraps an agent's
            if (bug instanceof Error error) {
                throw error;
            }
            return List.of("an agent fails with " + bug + " at "
                    + Stream.of(bug.getStackTrace()).limit(3).toList());
        }
    }

    private List<String> play() {
        swarm.agents().forEach(DecidingAgent::start);
        time.after(plan.tree() == null ? 0 : TREE_NANOS, this::found);
        swarm.run(() -> startNanos > 0, TREE_NANOS + GRACE_NANOS);
        if (startNanos == 0) {
            return List.of("not all agents learn the first voters");
        }
        plan.faults().forEach(injector::schedule);
        plan.questions().forEach(workload::schedule);
        time.after(plan.calmNanos() + 1, () -> time.retry(POLL_NANOS, this::settle));
        swarm.run(() -> isSettled || !oneResult.violations().isEmpty(), startNanos + plan.calmNanos() + GRACE_NANOS);
        List<String> found = isSettled || !oneResult.violations().isEmpty() ? oneResult.violations() : unsettled();
        return Stream.of(found, workload.violations(), new WeightChecker(swarm).violations(), countersign())
                .flatMap(List::stream)
                .toList();
    }

    /** Collects post-quantum certificates of the last result, if the plan asks for them. Returns the violations. */
    private List<String> countersign() {
        CountersignPlan countersigners = plan.countersign();
        if (countersigners == null || lastQuestion == null || !isSettled) {
            return List.of();
        }
        CountersignWorkload collecting = new CountersignWorkload(swarm, countersigners);
        List<String> violations = collecting.play(lastQuestion);
        countersigned = collecting.certificates();
        return violations;
    }

    private void found() {
        authority.name(IntStream.range(0, plan.voters()).boxed().toList());
        time.retry(POLL_NANOS, () -> {
            startNanos = swarm.checked().allMatch(authority::isCurrent) ? time.nowNanos() : 0;
            return startNanos > 0;
        });
    }

    private void onResult(DecidingAgent agent, DecisionEvent.Decided decided) {
        if (agent.isForked()) {
            return;
        }
        rounds = Math.max(rounds, decided.round() + 1);
        if (decided.result().question().equals(lastQuestion)) {
            knowLastResult.add(agent);
        }
        if (oneResult.record(swarm.name(agent), decided.result(), decided.height())) {
            Certificate certificate = agent.decisions().view().certificates().get(decided.height());
            if (certificate != null) {
                oneResult.record(swarm.name(agent), certificate.block());
                openQuestions.findLate();
            }
        }
    }

    /** Asks the last question, and returns whether the run is over. */
    private boolean settle() {
        if (lastQuestion == null && !injector.hasForkApart()) {
            swarm.checked()
                    .filter(agent -> agent.isVoter() && authority.isCurrent(agent))
                    .findFirst()
                    .ifPresent(voter -> lastQuestion = workload.ask(QuestionBatch.accepted(voter.index(), 0, 0)));
        }
        isSettled = lastQuestion != null && unsettled().isEmpty();
        return isSettled;
    }

    private List<String> unsettled() {
        List<String> violations = new ArrayList<>(openQuestions.violations());
        List<String> behind = swarm.checked()
                .filter(agent -> !knowLastResult.contains(agent))
                .map(swarm::name)
                .toList();
        if (lastQuestion == null) {
            violations.add("after the faults, no voter of those that the authority named last accepts a question");
        } else if (!behind.isEmpty()) {
            violations.add("a question that all accept after the faults has no result at " + String.join(", ", behind));
        }
        return violations;
    }

    private DecisionsResult result(List<String> violations, long wallNanos) {
        return new DecisionsResult(
                plan,
                troubles,
                openQuestions.questions(),
                workload.refused(),
                oneResult.results(),
                oneResult.blocks(),
                countersigned,
                new WeightChecker(swarm).shares(),
                rounds,
                (time.nowNanos() - startNanos) / (double) SECOND,
                swarm.engine().counters().sent() / (double) plan.agents(),
                violations,
                wallNanos / (double) SECOND);
    }
}
