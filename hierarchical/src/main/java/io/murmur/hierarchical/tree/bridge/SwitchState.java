package io.murmur.hierarchical.tree.bridge;

import io.murmur.hierarchical.tree.group.FormationSettings;
import io.murmur.protocol.host.AgentContext;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.Version;

/**
 * The progress of a switch, as replicated in two kinds of tombstone. The {@link Marker} of flat agents is valid while any of
 * them is reachable. Its expiry does not end the switch, because they may be behind a partition. A later <i>end</i>
 * tombstone does, or else the time after which dead members are forgotten.
 */
public final class SwitchState {
    private final AgentContext local;
    private final long forgetMillis;
    private final Marker marker;
    private long markerVersion = Version.NEVER;
    private long endVersion = Version.NEVER;

    public SwitchState(AgentContext local, FormationSettings settings) {
        this.local = local;
        this.forgetMillis = settings.forgetMillis();
        this.marker = new Marker(local, settings.reportNanos());
    }

    /** Restores the progress from the initial state. */
    public void start() {
        MarkerKey.restore(local, this::onEntryApplied);
    }

    public void onEntryApplied(Entry entry) {
        if (MarkerKey.FLAT.matches(entry)) {
            marker.update(entry);
            markerVersion = Math.max(markerVersion, entry.version());
        } else if (MarkerKey.FLAT_END.matches(entry)) {
            endVersion = Math.max(endVersion, entry.version());
        }
    }

    public Marker marker() {
        return marker;
    }

    /** Returns whether flat agents remain or may return. */
    boolean isOpen() {
        return marker.isPresent()
                || (markerVersion > endVersion && local.wallMillis() - Version.millis(markerVersion) < forgetMillis);
    }

    /** Publishes that no flat agent is left. */
    void end() {
        MarkerKey.FLAT_END.write(local);
    }
}
