package io.murmur.sim.check;

import io.murmur.protocol.host.SendBudget;
import java.util.stream.IntStream;

/**
 * Invariant 6, in a tree: no agent exceeds its per-round limit on bytes, on datagrams, or on datagrams with entries.
 * Datagrams of every kind count. The check is cheap enough for any swarm size.
 */
public final class SendRateChecker extends Checker {
    private final SendBudget budget;
    private int[] bytes = new int[0];
    private int[] payloads = new int[0];
    private int[] datagrams = new int[0];
    private int payloadsPeak;
    private int datagramsPeak;
    private int bytesPeak;

    /** Creates a checker for the agents' budget, whose interval is a round. */
    public SendRateChecker(SendBudget budget) {
        super("nobody sends too much");
        this.budget = budget;
    }

    /** Takes the current counts as the baseline, so that earlier rounds are not checked. */
    public void resetBaseline(ObservedSwarm view) {
        bytes = IntStream.range(0, view.capacity()).map(view::bytesSent).toArray();
        payloads = IntStream.range(0, view.capacity()).map(view::payloads).toArray();
        datagrams = IntStream.range(0, view.capacity()).map(view::sent).toArray();
    }

    @Override
    public void check(ObservedSwarm view) {
        if (datagrams.length != view.capacity()) {
            bytes = new int[view.capacity()];
            payloads = new int[view.capacity()];
            datagrams = new int[view.capacity()];
        }
        for (int agent = 0; agent < datagrams.length; agent++) {
            int total = view.sent(agent);
            int sent = total - datagrams[agent];
            if (sent > 0) {
                datagrams[agent] = total;
                int carrying = view.payloads(agent) - payloads[agent];
                payloads[agent] += carrying;
                int length = view.bytesSent(agent) - bytes[agent];
                bytes[agent] += length;
                checkAgent(view, agent, sent, carrying, length + sent * SendBudget.OVERHEAD_BYTES);
            }
        }
    }

    private void checkAgent(ObservedSwarm view, int agent, int sent, int carrying, int cost) {
        datagramsPeak = Math.max(datagramsPeak, sent);
        payloadsPeak = Math.max(payloadsPeak, carrying);
        bytesPeak = Math.max(bytesPeak, cost);
        if (sent > budget.datagramsMax() || carrying > budget.payloadsMax() || cost > budget.bytesMax()) {
            report(
                    view,
                    "agent " + agent + " sent " + cost + " bytes in " + sent + " datagrams, " + carrying
                            + " of them with entries; the bounds are " + budget.bytesMax() + ", "
                            + budget.datagramsMax() + " and " + budget.payloadsMax());
        }
    }

    /** Returns the peak number of bytes that one agent sent in a round, including packet headers. */
    public int bytesPeak() {
        return bytesPeak;
    }

    /** Returns the peak number of datagrams with entries that one agent sent in a round. */
    public int payloadsPeak() {
        return payloadsPeak;
    }

    /** Returns the peak number of datagrams that one agent sent in a round. */
    public int datagramsPeak() {
        return datagramsPeak;
    }
}
