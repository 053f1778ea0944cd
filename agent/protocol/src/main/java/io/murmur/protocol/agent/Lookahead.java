package io.murmur.protocol.agent;

import io.murmur.protocol.host.AgentContext;
import io.murmur.protocol.host.SeededRandom;
import io.murmur.protocol.host.Timer;
import io.murmur.protocol.roster.Roster;
import java.util.function.IntConsumer;

/**
 * Predicts what an agent's next inputs will read, without changing the agent. Java has no prefetch instruction, so a
 * host of many agents reads that for the next few in a row, which overlaps their cache misses. A wrong prediction costs
 * only time.
 */
public final class Lookahead {
    private Lookahead() {}

    /** Touches the objects that most inputs need. The result is meaningless. */
    public static int touch(Agent agent) {
        return agent.local().prefetch()
                + agent.gossip().prefetch()
                + agent.membership().prefetch()
                + agent.extension().prefetch();
    }

    /**
     * Visits the roster slots of the peers that a timer will probably contact.
     *
     * @param drawn how many random numbers the agent will draw before this timer fires
     * @return how many it will have drawn afterwards
     */
    public static int peers(Agent agent, long token, int drawn, IntConsumer slots) {
        return switch (Timer.kind(token)) {
            case Timer.ROUND ->
                contacts(agent.local(), agent.gossip().expectedContacts(Timer.turn(token)), drawn, slots);
            case Timer.PROBE ->
                target(agent.local(), agent.membership().prober().expectedSlot(), drawn, slots);
            case Timer.HEAL -> drawn + 1; // the jitter of the next timer
            default -> drawn;
        };
    }

    private static int contacts(AgentContext local, int count, int drawn, IntConsumer slots) {
        Roster roster = local.roster();
        for (int i = 0; i < count; i++) {
            slots.accept(roster.slotFor(local.random().peek(drawn + i)));
        }
        return count == 0 ? drawn : drawn + count + 1; // the peers and the jitter
    }

    private static int target(AgentContext local, int slot, int drawn, IntConsumer slots) {
        if (slot >= 0) {
            slots.accept(slot);
            return drawn + 1;
        }
        slots.accept(SeededRandom.below(local.roster().slots(), local.random().peek(drawn)));
        return drawn + 3; // the first slot, the stride and the jitter
    }
}
