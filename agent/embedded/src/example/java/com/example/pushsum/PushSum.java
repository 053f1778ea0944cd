package com.example.pushsum;

import io.murmur.program.Context;
import io.murmur.program.Peer;
import io.murmur.program.Program;
import io.murmur.program.Scope;
import io.murmur.program.Settings;
import java.time.Duration;

/**
 * Push-sum (Kempe, Dobra and Gehrke, 2003). In each round an agent sends half of its sum and weight to a random peer.
 * Their ratio converges to the mean of all values. An agent's value is the number in its name.
 */
public final class PushSum implements Program {
    private final Duration period;
    /** The true mean. It serves only to record the error. */
    private final double mean;

    private double sum;
    private double weight = 1;

    public PushSum(Settings settings) {
        period = settings.duration("period", Duration.ofMillis(200));
        mean = settings.number("mean", 0);
    }

    public double estimate() {
        return sum / weight;
    }

    @Override
    public void onStart(Context agent) {
        sum = Double.parseDouble("0" + agent.name().replaceAll("\\D", ""));
        agent.every("round", period);
    }

    @Override
    public void onTimer(Context agent, String name) {
        // a sample of the swarm changes slowly, so the group passes on what its members receive
        Peer peer = agent.randomPeer(agent.random().nextBoolean() ? Scope.SWARM : Scope.GROUP);
        // an agent that nobody reaches stops before its weight underflows
        if (peer != null && weight > 1e-100 && agent.send(peer, sum / 2 + " " + weight / 2)) {
            sum /= 2;
            weight /= 2;
        }
        agent.record("estimate", estimate());
        if (mean != 0) {
            agent.record("error in %", 100 * Math.abs(estimate() / mean - 1));
        }
    }

    @Override
    public void onMessage(Context agent, Peer from, String message) {
        int space = message.indexOf(' ');
        sum += Double.parseDouble(message.substring(0, space));
        weight += Double.parseDouble(message.substring(space + 1));
    }
}
