package io.murmur.sim.live;

import io.murmur.protocol.agent.Agent;
import io.murmur.sim.engine.Swarm;
import io.murmur.sim.recording.RunListener;
import io.murmur.sim.recording.WrittenUpdate;
import org.jspecify.annotations.Nullable;

/**
 * One pixel per agent of the current run. Tracks one update at a time: once all live agents have it, the next write
 * replaces it. Readers may see slightly stale pixels.
 */
final class LivePicture implements RunListener {
    static final int ABSENT = 0;
    static final int LACKS = 1;
    static final int HOLDS = 2;
    static final int STOPPED = 3;

    private static final double NANOS = 1e9;

    private volatile Frame frame = new Frame(0, new int[0], LiveTree.NONE);
    private volatile Status status = Status.NONE;
    private volatile @Nullable WrittenUpdate shown;
    private boolean reachedAll;
    private long inputs;
    private long refreshedNanos;

    /**
     * The statistics shown beside the picture.
     *
     * @param update the tracked update's sequence number; 0 before the first write
     * @param inputsPerSecond datagrams, timers and commands processed per second of wall-clock time
     */
    record Status(
            long seed,
            long round,
            double swarmSeconds,
            int update,
            long holders,
            int live,
            int stopped,
            double inputsPerSecond) {
        private static final Status NONE = new Status(0, 0, 0, 0, 0, 0, 0, 0);
    }

    /**
     * The picture of one run.
     *
     * @param run the run's number, from 1
     * @param pixels mutated while the run is in progress
     */
    @SuppressWarnings("ArrayRecordComponent") // frames are never compared
    record Frame(int run, int[] pixels, LiveTree tree) {}

    Frame frame() {
        return frame;
    }

    Status status() {
        return status;
    }

    @Override
    public void onStart(Swarm swarm) {
        shown = null;
        reachedAll = false;
        inputs = 0;
        refreshedNanos = System.nanoTime();
        int[] fresh = new int[swarm.capacity()];
        status = refresh(swarm, fresh);
        frame = new Frame(frame.run + 1, fresh, tree(swarm));
    }

    @Override
    public void onWrite(WrittenUpdate update) {
        if (shown == null || reachedAll) {
            reachedAll = false;
            shown = update;
            int[] all = frame.pixels;
            for (int agent = 0; agent < all.length; agent++) {
                all[agent] = all[agent] == HOLDS ? LACKS : all[agent];
            }
        }
    }

    @Override
    public void onApply(WrittenUpdate update, int agent, long from, long nowNanos) {
        if (isShown(update)) {
            frame.pixels[agent] = HOLDS;
        }
    }

    private boolean isShown(WrittenUpdate update) {
        WrittenUpdate now = shown;
        return now != null && now.is(update);
    }

    @Override
    public void onProgress(WrittenUpdate update, long sinceNanos, long now, long live) {
        if (isShown(update)) {
            reachedAll = now == live || now == 0;
        }
    }

    @Override
    public void onRoundEnd(Swarm swarm) {
        status = refresh(swarm, frame.pixels);
        frame = new Frame(frame.run, frame.pixels, tree(swarm));
    }

    private static LiveTree tree(Swarm swarm) {
        return swarm.plan().hierarchy() == null ? LiveTree.NONE : new LiveTree(swarm);
    }

    /** Marks running and stopped agents, and returns the statistics. */
    private Status refresh(Swarm swarm, int[] all) {
        int holders = 0;
        int live = 0;
        int stopped = 0;
        for (int agent = 0; agent < all.length; agent++) {
            if (swarm.running(agent)) {
                live++;
                if (all[agent] != HOLDS && (all[agent] != LACKS || reachedAll)) {
                    all[agent] = inspect(swarm, agent);
                }
                holders += all[agent] == HOLDS ? 1 : 0;
            } else if (swarm.agent(agent) != null) {
                stopped++;
                all[agent] = STOPPED;
            }
        }
        WrittenUpdate update = shown;
        return new Status(
                swarm.plan().seed(),
                swarm.rounds(),
                swarm.rounds() * swarm.plan().settings().gossip().intervalNanos() / NANOS,
                update == null ? 0 : update.number(),
                holders,
                live,
                stopped,
                rate(swarm.counters().inputs()));
    }

    /** Returns an agent's pixel. No event reports an update that is restored from disk, or a later version. */
    private int inspect(Swarm swarm, int index) {
        WrittenUpdate update = shown;
        Agent agent = swarm.agent(index);
        return update != null && agent != null && update.isHeldBy(agent) ? HOLDS : LACKS;
    }

    private double rate(long now) {
        long nanos = System.nanoTime();
        double rate = (now - inputs) * NANOS / Math.max(1, nanos - refreshedNanos);
        inputs = now;
        refreshedNanos = nanos;
        return rate;
    }
}
