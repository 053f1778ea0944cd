package io.murmur.sim.program;

import io.murmur.program.Call;
import io.murmur.program.Context;
import io.murmur.program.Peer;
import io.murmur.program.Program;
import io.murmur.program.Response;
import io.murmur.program.Scope;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/** The search's program: calls random peers, and throws if a promise of calls is broken. */
public final class RandomCalls implements Program {
    private static final String TICK = "tick";
    private static final String IDEMPOTENT = "idempotent ";
    private static final int NOT_STARTED = -1;
    /** Lateness is counted in ticks, because an agent that is paused cannot end a call. */
    private static final int LATE_TICKS_MAX = 2;

    private final Map<Long, Open> open = new TreeMap<>();
    private final Map<Long, Integer> lateTicks = new HashMap<>();
    private final Map<String, Call> deferred = new HashMap<>();
    /** How often each call has run. All agents share it, and only the checks read it. */
    private Map<String, Integer> runs = new HashMap<>();

    private record Open(String request, Duration deadline) {}

    RandomCalls recordingIn(Map<String, Integer> shared) {
        runs = shared;
        return this;
    }

    private static String name(String request) {
        return request.substring(0, request.indexOf(':'));
    }

    private static void check(boolean holds, String promise, String request) {
        if (!holds) {
            throw new IllegalStateException("violated \"" + promise + "\" with the call " + name(request));
        }
    }

    @Override
    public void onStart(Context agent) {
        agent.serve(agent.random().nextInt(4));
        agent.every(TICK, Duration.ofMillis(500));
    }

    @Override
    public void onTimer(Context agent, String name) {
        Call call = deferred.remove(name);
        if (call != null) {
            agent.respond(call, call.request());
            return;
        }
        open.forEach((number, each) -> {
            if (agent.uptime().compareTo(each.deadline()) > 0) {
                check(
                        lateTicks.merge(number, 1, Integer::sum) <= LATE_TICKS_MAX,
                        "a call ends by its deadline",
                        each.request());
            } else if (agent.random().nextInt(50) == 0) {
                agent.cancelCall(number);
            }
        });
        if (agent.random().nextInt(3) == 0) {
            callPeers(agent, agent.random());
        }
    }

    private void callPeers(Context agent, RandomGenerator random) {
        List<Peer> peers = Stream.generate(() -> agent.randomPeer(random.nextBoolean() ? Scope.SWARM : Scope.GROUP))
                .limit(1 + random.nextInt(3))
                .filter(Objects::nonNull)
                .map(Objects::requireNonNull)
                .toList();
        if (!peers.isEmpty()) {
            boolean idempotent = random.nextInt(4) == 0;
            String name = (idempotent ? IDEMPOTENT : "") + Long.toHexString(random.nextLong());
            String request = name + ":" + name.repeat(random.nextInt(10) == 0 ? random.nextInt(1_000) : 0);
            Duration timeout = Duration.ofMillis(random.nextBoolean() ? random.nextInt(1, 3_000) : 30_000);
            open.put(
                    agent.call(peers, request, timeout, idempotent),
                    new Open(request, agent.uptime().plus(timeout)));
        }
    }

    @Override
    public void onCall(Context agent, Call call) {
        String name = name(call.request());
        int count = runs.merge(name, 1, Integer::sum);
        check(count > 0, "a call that did not start never runs", call.request());
        check(count == 1 || name.startsWith(IDEMPOTENT), "a call runs at most once", call.request());
        if (agent.random().nextBoolean()) {
            agent.respond(call, call.request());
        } else {
            deferred.put(Long.toString(call.id()), call);
            agent.after(
                    Long.toString(call.id()), Duration.ofMillis(agent.random().nextInt(4_000)));
        }
    }

    @Override
    public void onCancel(Context agent, Call call) {
        deferred.remove(Long.toString(call.id()));
        agent.cancel(Long.toString(call.id()));
        agent.count("cancelled at the callee", 1);
    }

    @Override
    public void onResponse(Context agent, Response response) {
        String request = Objects.requireNonNull(open.remove(response.call()), "a call ended twice")
                .request();
        lateTicks.remove(response.call());
        agent.count(response.outcome().name(), 1);
        if (response.outcome().isNotStarted()) {
            check(
                    runs.putIfAbsent(name(request), NOT_STARTED) == null,
                    "a call that did not start never runs",
                    request);
        } else if (response.outcome() == Response.Outcome.OK) {
            check(response.body().equals(request), "a response belongs to its request", request);
        }
    }
}
