package com.example.quota;

import io.murmur.program.Aggregate;
import io.murmur.program.Change;
import io.murmur.program.Context;
import io.murmur.program.Program;
import io.murmur.program.Scope;
import io.murmur.program.Settings;
import java.time.Duration;

/**
 * Shares the capacity of a service, such as a model's tokens per second, among all agents. Each reports its demand. The
 * leader of the swarm publishes the share of it that the capacity covers, and each agent limits itself to that share.
 */
public final class Quota implements Program {
    private static final String SHARE = "quota/share";

    private final double capacity;
    private final Duration period;
    private final double busy;
    private long demand;
    private long allowance;

    public Quota(Settings settings) {
        capacity = settings.number("capacity", 1_000_000);
        period = settings.duration("period", Duration.ofSeconds(2));
        busy = settings.number("busy", 0);
    }

    /** Returns how much this agent may use. It is 0 until the leader has published a share. */
    public long allowance() {
        return allowance;
    }

    /** Changes how much this agent wants to use. */
    public void demand(Context agent, long wanted) {
        demand = wanted;
        if (demand > 0) {
            agent.report("demand", (double) demand);
        } else {
            agent.withdraw("demand");
        }
        follow(agent);
    }

    @Override
    public void onStart(Context agent) {
        agent.watch(SHARE);
        // a simulated agent has no application, so a random share of them is busy
        demand(agent, agent.random().nextDouble() < busy ? agent.random().nextLong(100, 1_000) : 0);
    }

    @Override
    public void onLeadership(Context agent, Scope scope, boolean leads) {
        if (scope == Scope.SWARM && leads) {
            agent.every("plan", period);
        } else if (scope == Scope.SWARM) {
            agent.cancel("plan");
        }
    }

    @Override
    public void onTimer(Context agent, String name) {
        agent.aggregate("demand");
    }

    @Override
    public void onAggregate(Context agent, Aggregate total) {
        // a partial total would grant the capacity of the missing agents again
        if (agent.leads(Scope.SWARM) && !total.partial() && total.sum() > 0) {
            String share = Double.toString(Math.min(1, capacity / total.sum()));
            if (!share.equals(agent.get(SHARE))) {
                agent.put(SHARE, share); // if it is refused, the next period retries
            }
        }
    }

    @Override
    public void onEntry(Context agent, Change change) {
        agent.count("shares received", 1);
        follow(agent);
    }

    private void follow(Context agent) {
        String share = agent.get(SHARE);
        long next = share == null ? 0 : (long) (demand * Double.parseDouble(share));
        agent.count("allowed", next - allowance);
        allowance = next;
    }
}
