package io.murmur.sim.operation;

import io.murmur.hierarchical.keys.KeyStep;
import io.murmur.hierarchical.keys.KeyTally;
import io.murmur.hierarchical.keys.Rotation;
import io.murmur.sim.engine.Swarm;
import io.murmur.sim.operation.OperationResult.Verdict;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** One run of {@code murmur keys rotate} with its default options. It polls the swarm's tally. */
final class RotateCommand {
    private static final long POLL_NANOS = 500_000_000L;
    private static final long GRACE_NANOS = 10_000_000_000L;
    private static final long TIMEOUT_NANOS = 120_000_000_000L;

    /** How long an agent waits for the others to follow a step, before it responds. */
    private static final long FOLLOW_NANOS = 5_000_000_000L;

    final Run run;
    private final Swarm swarm;
    private final KeyFiles keys;
    private final Gathers gathers;
    private final Rotation rotation = new Rotation();
    private final int readmittedBefore;
    private long gather;
    private long wakeNanos;
    private long progressNanos;
    private long followedNanos;
    private @Nullable KeyStep awaited;
    private String obstacle = "no tally";

    RotateCommand(Run run, Swarm swarm, KeyFiles keys, Gathers gathers) {
        this.run = run;
        this.swarm = swarm;
        this.keys = keys;
        this.gathers = gathers;
        this.readmittedBefore = keys.readmitted();
        this.progressNanos = swarm.nowNanos();
    }

    /** Takes the step that is due before the next round. */
    void advance() {
        long now = swarm.nowNanos();
        if (now - progressNanos > TIMEOUT_NANOS) {
            finish(Verdict.PARTIAL, "timed out: " + obstacle);
        } else if (now >= wakeNanos && !swarm.paused(run.agent) && swarm.running(run.agent)) {
            gather = gather == 0 ? gathers.startKeyTally(run.agent) : gather;
            KeyTally tally = gathers.takeKeyTally(gather);
            if (tally != null) {
                gather = 0;
                wakeNanos = now + POLL_NANOS;
                onTally(tally, now);
            }
        }
    }

    private void onTally(KeyTally tally, long now) {
        KeyStep last = awaited;
        if (last != null) {
            if (now >= followedNanos || tally.confirms(last)) {
                awaited = null;
                wakeNanos = last.kind() == KeyStep.Kind.USE ? now + GRACE_NANOS : now;
            }
            return;
        }
        List<Integer> ring = keys.ring(run.agent);
        KeyStep next = rotation.next(ring);
        if (rotation.isSuperseded(ring)) {
            finish(Verdict.PARTIAL, "another change has replaced key " + rotation.key());
        } else if (next == null && rotation.isFinished(tally)) {
            judge();
        } else if (next != null && take(withKey(next), tally)) {
            progressNanos = now;
        } else {
            String cause = (next == null ? "unconfirmed" : obstacle) + ", rings " + tally.rings();
            KeyStep repair = Rotation.repair(ring, tally);
            var _ = repair != null && take(repair, tally);
            obstacle = cause;
        }
    }

    private KeyStep withKey(KeyStep step) {
        return step.kind() == KeyStep.Kind.ADD ? new KeyStep(step.kind(), keys.newKey()) : step;
    }

    private boolean take(KeyStep step, KeyTally tally) {
        String refusal = keys.take(run.agent, step, tally);
        obstacle = (step.kind() + " " + step.key() + " was refused as " + refusal).toLowerCase(Locale.ROOT);
        if (refusal.isEmpty()) {
            rotation.onAccepted(step);
            awaited = step;
            followedNanos = swarm.nowNanos() + FOLLOW_NANOS;
            obstacle = "no tally";
        }
        return refusal.isEmpty();
    }

    /** The command has exited with 0. Compares that with the agents' real keys. */
    private void judge() {
        List<Integer> only = List.of(rotation.key());
        long all = keys.running().count();
        long holders =
                keys.running().filter(agent -> keys.ring(agent).equals(only)).count();
        int readmitted = keys.readmitted() - readmittedBefore;
        finish(
                holders == all && readmitted == 0 ? Verdict.EXACT : Verdict.STALE,
                String.format(
                        Locale.ROOT,
                        "%,d of %,d running agents have only key %d; %,d were cut off",
                        holders,
                        all,
                        rotation.key(),
                        readmitted));
    }

    private void finish(Verdict verdict, String answer) {
        run.finish(verdict, swarm.nowNanos() - run.startNanos, answer);
    }
}
