package io.murmur.sim.report;

import io.murmur.sim.run.Progress.Schedule;
import java.util.Locale;

/**
 * Estimates the time that a run still needs. A round costs in proportion to its live agents, at the recent rate. The
 * last round is not known in advance, so the estimate is a range.
 */
final class TimeLeft {
    /** The time over which the rate is averaged, which includes collections and the JIT's warm-up. */
    private static final double WINDOW_SECONDS = 20;

    private static final double OBSERVED_SECONDS_MIN = 2;
    /** In a swarm that has yet to grow more than this, the fixed cost of a round hides that of an agent. */
    private static final int GROWTH_MAX = 50;

    private final Schedule schedule;
    private double lastSeconds;
    private double lastRounds;
    private long live;
    private double recentSeconds;
    private double recentAgentRounds;

    TimeLeft(Schedule schedule, double seconds, double rounds) {
        this.schedule = schedule;
        lastSeconds = seconds;
        lastRounds = rounds;
    }

    /** Records the elapsed rounds at a wall-clock time. */
    void observe(double seconds, double rounds, long liveAgents) {
        live = Math.max(1, liveAgents);
        if (rounds > lastRounds) {
            double decay = Math.exp((lastSeconds - seconds) / WINDOW_SECONDS);
            recentSeconds = decay * recentSeconds + (seconds - lastSeconds);
            recentAgentRounds = decay * recentAgentRounds + (rounds - lastRounds) * (double) live;
            lastSeconds = seconds;
            lastRounds = rounds;
        }
    }

    /** Returns the estimate in words; empty while there is no basis for one. */
    String at(double seconds) {
        if (recentSeconds < OBSERVED_SECONDS_MIN || (isGrowing() && live * GROWTH_MAX < schedule.places())) {
            return "";
        }
        double rate = recentSeconds / recentAgentRounds;
        double least = rate * agentRoundsUntil(schedule.roundsMin()) - (seconds - lastSeconds);
        double most = rate * agentRoundsUntil(schedule.roundsMax()) - (seconds - lastSeconds);
        if (most < 1) {
            return ""; // this round takes longer than all remaining ones were expected to
        }
        if (least < 1) {
            return "up to " + duration(most) + " left";
        }
        return most < 1.25 * least ? about(most) : duration(least) + " to " + duration(most) + " left";
    }

    private boolean isGrowing() {
        return lastRounds < schedule.growsUntil() && live < schedule.places();
    }

    /** Assumes that a growing swarm grows exponentially. */
    private double agentRoundsUntil(long round) {
        if (!isGrowing()) {
            return Math.max(0, round - lastRounds) * (double) live;
        }
        double places = (double) schedule.places();
        double meanWhileGrowing = (places - live) / Math.log(places / live);
        return (schedule.growsUntil() - lastRounds) * meanWhileGrowing + (round - schedule.growsUntil()) * places;
    }

    static String about(double seconds) {
        return "about " + duration(seconds) + " left";
    }

    private static String duration(double seconds) {
        if (seconds < 100) {
            return Math.max(1, Math.round(seconds)) + " s";
        }
        return seconds < 100 * 60
                ? Math.round(seconds / 60) + " min"
                : String.format(Locale.ROOT, "%.1f h", seconds / 3_600);
    }
}
