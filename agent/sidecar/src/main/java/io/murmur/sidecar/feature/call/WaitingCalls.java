package io.murmur.sidecar.feature.call;

import io.murmur.hierarchical.query.facts.Where;
import io.murmur.protocol.call.Calls;
import io.murmur.sidecar.api.http.Problem;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** The calls that may wait for a place, with a queue for each target. Thread-safe: it works on the agent's event loop. */
final class WaitingCalls {
    static final long TICK_NANOS = 250_000_000;

    private final CallCommands commands;
    private final Map<Target, CallQueue<CallProgress>> queues = new HashMap<>();

    /** The last refusal in each queue. It also explains why calls behind it were never sent. */
    private final Map<Target, Problem> refusals = new HashMap<>();

    private boolean ticking;

    private record Target(String service, String agent, List<Where> where) {
        static Target of(CallProgress call) {
            return new Target(call.spec.service(), call.spec.agent(), call.spec.where());
        }
    }

    WaitingCalls(CallCommands commands) {
        this.commands = commands;
    }

    /** @param refusal null for a new call */
    void add(CallProgress call, @Nullable Problem refusal) {
        commands.submit(_ -> {
            if (call.result.isDone()) {
                return;
            }
            Target target = Target.of(call);
            CallQueue<CallProgress> queue = queues.computeIfAbsent(target, _ -> new CallQueue<>());
            if (refusal != null) {
                refusals.put(target, refusal);
            }
            queue.add(call.number, call);
            sendDue(queue, 0);
            if (queue.isWaiting(call.number)) {
                expireIfDue(queue, call);
                scheduleTick();
            }
        });
    }

    /** @param freedAt the agent at which the call has left a place free, or 0 */
    void remove(CallProgress call, long freedAt) {
        commands.submit(_ -> {
            Target target = Target.of(call);
            CallQueue<CallProgress> queue = queues.get(target);
            if (queue != null) {
                queue.remove(call.number);
                sendDue(queue, freedAt);
                if (queue.isEmpty()) {
                    queues.remove(target);
                    refusals.remove(target);
                }
            }
        });
    }

    private static void sendDue(CallQueue<CallProgress> queue, long freedAt) {
        for (CallProgress next = queue.poll(); next != null; next = queue.poll()) {
            next.start(freedAt);
        }
    }

    private void expireIfDue(CallQueue<CallProgress> queue, CallProgress call) {
        if (!call.mayWait()) {
            queue.remove(call.number);
            call.giveUp(refusals.get(Target.of(call)));
        }
    }

    private void scheduleTick() {
        if (!ticking) {
            ticking = true;
            CompletableFuture.delayedExecutor(TICK_NANOS, TimeUnit.NANOSECONDS, Runnable::run)
                    .execute(() -> commands.submit(this::tick));
        }
    }

    private void tick(Calls calls) {
        ticking = false;
        for (CallQueue<CallProgress> queue : queues.values()) {
            queue.waiting().forEach(call -> expireIfDue(queue, call));
            queue.tick(calls::isAccepted);
            sendDue(queue, 0);
            scheduleTick();
        }
    }
}
