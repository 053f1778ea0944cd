package io.murmur.sidecar.host.store;

import io.murmur.protocol.expiry.ExpiryRecord;
import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.OwnedName;
import io.murmur.protocol.state.State;
import io.murmur.protocol.state.Version;
import io.murmur.protocol.sync.History;
import java.util.Arrays;
import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Keeps heartbeats from wearing the disk. A heartbeat renews the TTL of a reserved entry without changing its value, as
 * the ledger's agents do every few seconds. It is saved only with another change, or into a new file. After a crash the
 * agent then seems to have stopped earlier, and has missed only heartbeats.
 */
final class Heartbeats {
    private @Nullable SavedState written;

    /** The agent's last version when an entry last changed in another way. */
    private long changedVersion;

    /** Returns the state to write: the current one, or that in the file if only heartbeats have followed. */
    SavedState toWrite(SavedState now) {
        SavedState last = written;
        if (last == null || !areAllChanges(last.state(), now.state())) {
            changedVersion = now.lastVersion();
        } else if (now.hasSameMembersAndHomeAs(last) && vouchesForChanges(last.history(), now.history())) {
            return last;
        }
        written = now;
        return now;
    }

    /** A restarted agent would otherwise take entries that its peers had for unshared ones, and publish them again. */
    private boolean vouchesForChanges(History saved, History now) {
        return saved.endMillis() > Version.millis(changedVersion)
                && saved.endMillis() <= now.endMillis()
                && saved.heardVersion() >= Math.min(now.heardVersion(), changedVersion)
                && saved.refused() == now.refused()
                && saved.periods().size() == now.periods().size();
    }

    /** Returns whether two states differ only by heartbeats. */
    static boolean areAllChanges(State before, State after) {
        if (before.size() != after.size() || before.watermark() != after.watermark()) {
            return false;
        }
        Set<Hash> renewed = new HashSet<>();
        Set<Hash> extended = new HashSet<>();
        boolean all = before.trie().allChanges(after.trie(), (old, next) -> {
            if (old == null || next == null || old.isTombstone() || next.isTombstone()) {
                return false;
            }
            if (ExpiryRecord.is(next)) {
                extended.add(ExpiryRecord.position(next));
                return true;
            }
            renewed.add(next.key());
            return isRenewal(old, next);
        });
        return all && renewed.equals(extended);
    }

    private static boolean isRenewal(Entry old, Entry next) {
        OwnedName name = OwnedName.read(next.keyBytes());
        return name != null
                && name.isReserved()
                && old.kind() == next.kind()
                && Arrays.equals(old.value(), next.value());
    }
}
