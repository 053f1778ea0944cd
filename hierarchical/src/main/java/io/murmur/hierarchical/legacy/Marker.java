package io.murmur.hierarchical.legacy;

import io.murmur.protocol.host.AgentContext;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.Scope;
import io.murmur.protocol.state.Version;
import io.murmur.protocol.wire.Bytes;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * The swarm-wide evidence of one kind of legacy agent: a tombstone under a fixed key, which witnesses keep renewing.
 * Agents of every release replicate a tombstone, hide it from readers and eventually collect it. Its owner is the
 * witness, and its version the time.
 *
 * <p>Any number of agents may be witnesses, and one write is enough. The probability that a witness writes therefore
 * grows exponentially until it sees another's write (Nonnenmacher and Biersack 1999).
 */
public final class Marker {
    /** The age, in report intervals, at which every witness renews the marker. */
    private static final int RENEWAL_REPORTS = 30;
    /** The age, in report intervals, at which the marker expires. The clock drift limit is added. */
    private static final int LIFETIME_REPORTS = 40;
    /** A level multiplies the number of possible witnesses by up to 2 to this power. */
    private static final int LEVEL_BITS = 7;
    /** Without a marker, each report interval multiplies the probability of a write by 2 to this power. */
    private static final int RAMP_BITS = 4;

    private static final long NANOS_PER_MILLI = 1_000_000L;
    private static final Bytes OLD_RELEASE_KEY = key("old-release");
    private static final Bytes FLAT_KEY = key("flat");

    private final AgentContext local;
    private final LegacyEvidence.Kind kind;
    private final long reportMillis;
    private @Nullable Entry latest;
    /** The legacy agent that this agent is in contact with, or 0. */
    private long witnessed;

    private long witnessedMillis;
    /** The number of consecutive report intervals in which this agent was a witness and there was no marker. */
    private int unmarked;

    private boolean announced;

    public Marker(AgentContext local, LegacyEvidence.Kind kind, long reportNanos) {
        this.local = local;
        this.kind = kind;
        this.reportMillis = Math.max(1, reportNanos / NANOS_PER_MILLI);
    }

    private static Bytes key(String name) {
        return Bytes.of(("\0\3murmur/" + name).getBytes(StandardCharsets.US_ASCII));
    }

    private static Bytes key(LegacyEvidence.Kind kind) {
        return kind == LegacyEvidence.Kind.FLAT ? FLAT_KEY : OLD_RELEASE_KEY;
    }

    /** Returns whether an entry is the marker of a kind. */
    public static boolean is(LegacyEvidence.Kind kind, Entry entry) {
        return entry.isTombstone()
                && entry.scope() == Scope.SWARM
                && entry.keyLength() == key(kind).length()
                && Arrays.equals(entry.keyBytes(), key(kind).toArray());
    }

    /** Returns the marker of a kind in an agent's state, expired or not, or null. */
    public static @Nullable Entry stored(AgentContext local, LegacyEvidence.Kind kind) {
        Entry entry = local.state()
                .get(Scope.SWARM.position(key(kind).toArray(), local.tools().hasher()));
        return entry != null && entry.isTombstone() ? entry : null;
    }

    /** Returns whether an agent's state has a valid marker of a kind. */
    public static boolean isStored(AgentContext local, LegacyEvidence.Kind kind, long reportNanos) {
        Marker marker = new Marker(local, kind, reportNanos);
        marker.latest = stored(local, kind);
        return marker.isValid();
    }

    /** Records the latest marker. It is kept here because a short retention may collect it before it expires. */
    public void update(Entry marker) {
        latest = marker;
    }

    /**
     * Runs once per report interval.
     *
     * @param agent the legacy agent that this agent is in contact with, or 0
     * @param height the top level of the tree
     */
    public void tick(long agent, int height) {
        witnessed = agent;
        witnessedMillis = local.nowMillis();
        unmarked = agent == 0 || isValid() ? 0 : unmarked + 1;
        if (agent != 0) {
            double exponent = unmarked > 0
                    ? RAMP_BITS * (unmarked - 1.0) - LEVEL_BITS * height
                    : (double) ageMillis() / reportMillis - RENEWAL_REPORTS;
            if (local.random().nextDouble() < Math.scalb(1.0, (int) Math.floor(exponent))) {
                local.write(key(kind), null);
            }
        }
        if (announced != isPresent()) {
            announced = !announced;
            local.observe(new LegacyEvent(kind, announced));
        }
    }

    public boolean isPresent() {
        return witnessed != 0 || isValid();
    }

    /** Returns the evidence, or null if there is none. */
    public @Nullable LegacyEvidence evidence() {
        if (witnessed != 0) {
            return new LegacyEvidence(kind, local.id(), witnessed, witnessedMillis);
        }
        return latest != null && isValid()
                ? new LegacyEvidence(kind, latest.owner(), 0, Version.millis(latest.version()))
                : null;
    }

    /** Returns the witness that wrote the marker, or 0 if there is no valid one. */
    public long writer() {
        return latest != null && isValid() ? latest.owner() : 0;
    }

    private boolean isValid() {
        return ageMillis() < LIFETIME_REPORTS * reportMillis + local.clock().driftMillisMax();
    }

    private long ageMillis() {
        return latest == null ? Long.MAX_VALUE : local.nowMillis() - Version.millis(latest.version());
    }
}
