package io.murmur.protocol.choice;

/** A ranking criterion. Each scores an agent from 0 to {@link #BEST}. */
public enum Criterion {
    /** Prefers agents with a low machine load. */
    LOAD {
        @Override
        int score(AgentCondition condition) {
            return BEST - BEST * condition.load() / AgentCondition.LOAD_MAX;
        }
    },
    /** Prefers agents with a low round-trip time to their peers. */
    LATENCY {
        @Override
        int score(AgentCondition condition) {
            return BEST - BEST * condition.latency() / AgentCondition.LATENCY_MAX;
        }
    };

    /** The maximum score. */
    public static final int BEST = 1_000;

    abstract int score(AgentCondition condition);
}
