package io.murmur.hierarchical.tree.report;

/**
 * Lets a member skip its reports while they would say nothing new. Its acknowledgements of heartbeats then stand in for
 * them.
 */
final class ReportSchedule {
    /** A member reports at least once in this many intervals, which repairs whatever was lost. */
    static final int INTERVALS_MAX = 8;

    /** A change is reported this many times, so that one lost datagram does not hide it. */
    private static final int REPEATS = 2;

    /** The fingerprint of what the member had to report in the last interval. */
    private int content;

    /** The intervals since the content changed, or since it was last repeated. */
    private byte intervals;

    private boolean assumed;

    /** Assumes that the leader already has what the next report would say. The offset staggers the members' reports. */
    void assumeReported(long offset) {
        assumed = true;
        intervals = (byte) (REPEATS + Math.floorMod(offset, INTERVALS_MAX));
    }

    /** Returns whether to report in this interval. */
    boolean isDue(int fingerprint) {
        intervals = (byte) (assumed || fingerprint == content ? intervals + 1 : 1);
        assumed = false;
        content = fingerprint;
        if (intervals >= REPEATS + INTERVALS_MAX) {
            intervals = REPEATS;
        }
        return intervals <= REPEATS;
    }
}
