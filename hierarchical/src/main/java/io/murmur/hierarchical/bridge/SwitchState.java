package io.murmur.hierarchical.bridge;

import io.murmur.hierarchical.group.FormationSettings;
import io.murmur.hierarchical.legacy.LegacyEvidence;
import io.murmur.hierarchical.legacy.Marker;
import io.murmur.protocol.host.AgentContext;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.Scope;
import io.murmur.protocol.state.Version;
import io.murmur.protocol.wire.Bytes;
import java.nio.charset.StandardCharsets;

/**
 * The progress of a switch, as replicated in two tombstones. The {@link Marker} of flat agents is valid while any of
 * them is reachable. Its expiry does not end the switch, because they may be behind a partition. A later <i>end</i>
 * tombstone does, or else the time after which dead members are forgotten.
 */
public final class SwitchState {
    private static final Bytes END_KEY = Bytes.of("\0\3murmur/flat-end".getBytes(StandardCharsets.US_ASCII));

    private final AgentContext local;
    private final long forgetMillis;
    private final Marker marker;
    private long markerVersion = Version.NEVER;
    private long endVersion = Version.NEVER;

    public SwitchState(AgentContext local, FormationSettings settings) {
        this.local = local;
        this.forgetMillis = settings.forgetMillis();
        this.marker = new Marker(local, LegacyEvidence.Kind.FLAT, settings.reportNanos());
    }

    /** Restores the progress from the initial state. */
    public void start() {
        Entry stored = Marker.stored(local, LegacyEvidence.Kind.FLAT);
        if (stored != null) {
            onEntryApplied(stored);
        }
        Entry end = local.state()
                .get(Scope.SWARM.position(END_KEY.toArray(), local.tools().hasher()));
        if (end != null) {
            onEntryApplied(end);
        }
    }

    public void onEntryApplied(Entry entry) {
        if (Marker.is(LegacyEvidence.Kind.FLAT, entry)) {
            marker.update(entry);
            markerVersion = entry.version();
        } else if (entry.isTombstone()
                && entry.keyLength() == END_KEY.length()
                && Bytes.of(entry.keyBytes()).equals(END_KEY)) {
            endVersion = entry.version();
        }
    }

    public Marker marker() {
        return marker;
    }

    /** Returns whether flat agents remain or may return. */
    boolean isOpen() {
        return marker.isPresent()
                || (markerVersion > endVersion && local.nowMillis() - Version.millis(markerVersion) < forgetMillis);
    }

    /** Publishes that no flat agent is left. */
    void end() {
        local.write(END_KEY, null);
    }
}
