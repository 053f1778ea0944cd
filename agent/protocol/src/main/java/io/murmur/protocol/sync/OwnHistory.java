package io.murmur.protocol.sync;

import io.murmur.protocol.state.Version;

/** The periods in which other agents had this agent's entries. The last one is open while the agent is current. */
final class OwnHistory {
    /** The periods before the open one. */
    private History closed = History.NONE;

    /** The periods since then in which the agent, though not current, matched peers while most members were back. */
    private History together = History.NONE;

    /** When the open period began. */
    private long openFromMillis;

    /**
     * When a peer last had the agent's entries in the open period, or 0. It advances only when there is a newer entry,
     * so that an idle agent need not save its history again.
     */
    private long openToMillis;

    /** See {@link History#heardVersion}. */
    private long heardVersion;

    void restore(History saved) {
        closed = new History(saved.periods());
        heardVersion = saved.heardVersion();
    }

    /** Completes what the store of an earlier release lacks. */
    void upgrade(boolean restored, long lastVersion) {
        if (!restored && lastVersion > Version.NEVER) {
            closed = History.until(Version.millis(lastVersion) + 1);
        }
        // Without this lower bound, all of the agent's writes would count as offline writes, and a rejoin would publish
        // those that the swarm has deleted.
        heardVersion = Math.max(heardVersion, Version.of(closed.endMillis(), 0) - 1);
    }

    /** Opens a period, after adding the histories that the agent has learnt while it was not current. */
    void open(long fromMillis, History matched, History contacted, long nowMillis) {
        closed = all().union(matched).union(contacted).upTo(nowMillis);
        together = History.NONE;
        openFromMillis = fromMillis;
    }

    /** Extends the open period to the present, whether or not there is a newer entry. */
    void extendToNow(long nowMillis) {
        openToMillis = nowMillis;
    }

    /** Extends the open period to a time at which a peer had the agent's entries. */
    void extend(long millis, long newestEntryMillis, long nowMillis) {
        if (openToMillis <= newestEntryMillis) {
            openToMillis = Math.max(openToMillis, newestEntryMillis == millis ? millis + 1 : millis);
        }
        // The clock may have been set back, and the history must not cover times that are still to come.
        openFromMillis = Math.min(openFromMillis, nowMillis);
        openToMillis = Math.min(openToMillis, nowMillis + 1);
        if (closed.endMillis() > nowMillis + 1) {
            closed = closed.upTo(nowMillis);
        }
    }

    void close() {
        closed = all();
        openToMillis = 0;
    }

    void addTogether(long fromMillis, long toMillis) {
        together = together.with(fromMillis, toMillis);
    }

    void inherit(History theirs) {
        closed = closed.union(theirs);
    }

    void onHeard(long sentVersion, long nowMillis) {
        // The clock may have been set back. A heardVersion in the future would make later offline writes count as sent.
        heardVersion = Math.max(sentVersion, Math.min(heardVersion, Version.of(nowMillis, 0)));
    }

    History closed() {
        return closed;
    }

    History all() {
        History past = together.isEmpty() ? closed : closed.union(together);
        return openToMillis == 0 ? past : past.with(openFromMillis, openToMillis);
    }

    /** Returns the end of {@link #all}, without allocating. */
    long endMillis() {
        return Math.max(openToMillis, Math.max(together.endMillis(), closed.endMillis()));
    }

    long openFromMillis() {
        return openFromMillis;
    }

    long heardVersion() {
        return heardVersion;
    }
}
