package io.murmur.sidecar.host.store;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.murmur.protocol.gossip.History;
import io.murmur.protocol.membership.Departure;
import io.murmur.protocol.roster.Address;
import io.murmur.protocol.roster.Member;
import io.murmur.protocol.roster.Roster;
import io.murmur.protocol.roster.Status;
import io.murmur.protocol.roster.Zone;
import io.murmur.sidecar.os.health.Troubles;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A restarted agent still waits for the members that died before the restart. */
class DepartureCodecTest {
    private static final Address ADDRESS = new Address(0, 0xFFFF_0A00_0001L, 7_946);

    private static Departure died(long id, String name, String zone, long sinceMillis) {
        return new Departure(new Member(id, ADDRESS, 7, Status.DEAD, name, new Zone(zone)), sinceMillis);
    }

    private static List<Departure> saveAndRestore(Path folder, List<Departure> dead) throws StoreException {
        try (DiskStore store = DiskStore.open(folder, 1_000, Duration.ofDays(1), new Troubles())) {
            Roster roster = Roster.of(dead.stream().map(Departure::member).toList());
            store.track(() -> new SavedState(
                    SavedStates.EMPTY, SavedStates.EMPTY, roster, List.of(), false, dead, 0, History.NONE));
            store.save();
        }
        try (DiskStore store = DiskStore.open(folder, 1_000, Duration.ofDays(1), new Troubles())) {
            return store.restored().dead();
        }
    }

    @Test
    void deadMembersSurviveARestartUnchanged(@TempDir Path folder) throws StoreException {
        Departure named = died(-3, "bär", "eu-west/1a", 1_797_552_000_000L);
        Departure nameless = died(4, "", "", 5);
        assertEquals(Set.of(named, nameless), Set.copyOf(saveAndRestore(folder, List.of(named, nameless))));
        assertEquals(List.of(named), saveAndRestore(folder, List.of(named)), "the other one came back");
    }
}
