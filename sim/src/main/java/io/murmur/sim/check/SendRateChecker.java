package io.murmur.sim.check;

import java.util.List;
import java.util.stream.IntStream;

/**
 * Invariant 6, in a tree: no agent exceeds its per-round limit on datagrams, or on datagrams with entries. Datagrams of
 * every kind count. The check is cheap enough for any swarm size.
 */
public final class SendRateChecker implements Checker {
    private final ViolationLog findings = new ViolationLog("nobody sends too much");
    private final int payloadsMax;
    private final int datagramsMax;
    private int[] payloads = new int[0];
    private int[] datagrams = new int[0];
    private int payloadsPeak;
    private int datagramsPeak;

    /**
     * Creates a checker with per-agent, per-round limits.
     *
     * @param payloadsMax the limit on datagrams with entries
     * @param datagramsMax the limit on datagrams of any kind
     */
    public SendRateChecker(int payloadsMax, int datagramsMax) {
        this.payloadsMax = payloadsMax;
        this.datagramsMax = datagramsMax;
    }

    @Override
    public String invariant() {
        return findings.invariant();
    }

    /** Takes the current counts as the baseline, so that earlier rounds are not checked. */
    public void resetBaseline(ObservedSwarm view) {
        payloads = IntStream.range(0, view.capacity()).map(view::payloads).toArray();
        datagrams = IntStream.range(0, view.capacity()).map(view::sent).toArray();
    }

    @Override
    public void check(ObservedSwarm view) {
        if (datagrams.length != view.capacity()) {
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
                checkAgent(view, agent, sent, carrying);
            }
        }
    }

    private void checkAgent(ObservedSwarm view, int agent, int sent, int carrying) {
        datagramsPeak = Math.max(datagramsPeak, sent);
        payloadsPeak = Math.max(payloadsPeak, carrying);
        if (sent > datagramsMax || carrying > payloadsMax) {
            findings.add(
                    view.round(),
                    "agent " + agent + " sent " + sent + " datagrams, " + carrying
                            + " of them with entries; the bounds are " + datagramsMax + " and " + payloadsMax);
        }
    }

    public int payloadsMax() {
        return payloadsMax;
    }

    /** Returns the peak number of datagrams with entries that one agent sent in a round. */
    public int payloadsPeak() {
        return payloadsPeak;
    }

    /** Returns the peak number of datagrams that one agent sent in a round. */
    public int datagramsPeak() {
        return datagramsPeak;
    }

    @Override
    public List<Violation> violations() {
        return findings.all();
    }
}
