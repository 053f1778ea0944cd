package io.murmur.hierarchical.tree.bridge;

import static io.murmur.protocol.state.Millis.NANOS_PER_MILLI;

import io.murmur.protocol.host.AgentContext;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.Version;
import org.jspecify.annotations.Nullable;

/**
 * The swarm-wide evidence of flat agents beside a tree: the latest tombstone named {@link MarkerKey#FLAT}, which witnesses
 * keep renewing. Its owner is the witness, and its version the time.
 *
 * <p>Any number of agents may be witnesses, and one write is enough. The probability that a witness writes therefore
 * grows exponentially until it sees another's write (Nonnenmacher and Biersack 1999).
 */
public final class Marker {
    /** The age, in report intervals, at which every witness renews the marker. */
    private static final int RENEWAL_REPORTS = 30;
    /** The last writer renews it earlier, so that few witnesses leave a tombstone. */
    private static final int OWN_RENEWAL_REPORTS = 22;
    /** The age, in report intervals, at which the marker expires. The clock drift limit is added. */
    private static final int LIFETIME_REPORTS = 40;
    /** A level multiplies the number of possible witnesses by up to 2 to this power. */
    private static final int LEVEL_BITS = 7;
    /** Without a marker, each report interval multiplies the probability of a write by 2 to this power. */
    private static final int RAMP_BITS = 4;

    private final AgentContext local;
    private final long reportMillis;
    private @Nullable Entry latest;
    /** The flat agent that this agent is in contact with, or 0. */
    private long witnessed;

    private long witnessedMillis;
    /** The number of consecutive report intervals in which this agent was a witness and there was no marker. */
    private int unmarked;

    private boolean announced;

    public Marker(AgentContext local, long reportNanos) {
        this.local = local;
        this.reportMillis = Math.max(1, reportNanos / NANOS_PER_MILLI);
    }

    /** Records a marker. The latest is kept here because a short retention may collect it before it expires. */
    public void update(Entry marker) {
        if (latest == null || marker.version() > latest.version() || !isPlausible(latest)) {
            latest = marker;
        }
    }

    /** Returns false for a version from a clock that has since been corrected. */
    private boolean isPlausible(Entry marker) {
        return local.clock().accepts(marker.version(), local.wallNanos());
    }

    /**
     * Runs once per report interval.
     *
     * @param agent the flat agent that this agent is in contact with, or 0
     * @param height the top level of the tree
     */
    public void tick(long agent, int height) {
        witnessed = agent;
        witnessedMillis = local.wallMillis();
        unmarked = agent == 0 || isValid() ? 0 : unmarked + 1;
        if (agent != 0) {
            double exponent = unmarked > 0
                    ? RAMP_BITS * (unmarked - 1.0) - LEVEL_BITS * height
                    : (double) ageMillis() / reportMillis
                            - (writer() == local.id() ? OWN_RENEWAL_REPORTS : RENEWAL_REPORTS);
            if (local.random().nextDouble() < Math.scalb(1.0, (int) Math.floor(exponent))) {
                MarkerKey.FLAT.write(local);
            }
        }
        if (announced != isPresent()) {
            announced = !announced;
            local.observe(new FlatAgentsEvent(announced));
        }
    }

    public boolean isPresent() {
        return witnessed != 0 || isValid();
    }

    /** Returns the evidence, or null if there is none. */
    public @Nullable FlatEvidence evidence() {
        if (witnessed != 0) {
            return new FlatEvidence(local.id(), witnessed, witnessedMillis);
        }
        return latest != null && isValid()
                ? new FlatEvidence(latest.owner(), 0, Version.millis(latest.version()))
                : null;
    }

    /** Returns the witness that wrote the marker, or 0 if there is no valid one. */
    public long writer() {
        return latest != null && isValid() ? latest.owner() : 0;
    }

    private boolean isValid() {
        return latest != null
                && isPlausible(latest)
                && ageMillis() < LIFETIME_REPORTS * reportMillis + local.clock().driftMillisMax();
    }

    private long ageMillis() {
        return latest == null ? Long.MAX_VALUE : local.wallMillis() - Version.millis(latest.version());
    }
}
