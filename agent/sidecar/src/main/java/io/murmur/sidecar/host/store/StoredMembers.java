package io.murmur.sidecar.host.store;

import io.murmur.protocol.host.AwaitedMembers;
import io.murmur.protocol.membership.Departure;
import io.murmur.protocol.roster.Address;
import io.murmur.protocol.roster.Member;
import io.murmur.protocol.roster.Roster;
import io.murmur.protocol.roster.Status;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.h2.mvstore.MVMap;
import org.h2.mvstore.MVStore;
import org.jspecify.annotations.Nullable;

/** The maps of a {@link StoreFile} that name other agents: addresses to join, members to await, and dead members. */
final class StoredMembers {
    private static final int PEERS_MAX = 64;

    /** A larger roster changes with every save while a swarm grows, and each change costs a sync. */
    private static final int SMALL_ROSTER = 12;

    private static final long POSTPONED_NANOS = 3_000_000_000L;

    private final MVStore file;
    private final MVMap<byte[], byte[]> peers;
    private final MVMap<Long, byte[]> members;
    private final MVMap<Long, byte[]> dead;

    private @Nullable Roster roster;
    private List<Address> contacts = List.of();
    private List<Member> awaited = List.of();
    private Set<Address> savedPeers = Set.of();
    private long changedNanos;
    private boolean postponed;

    StoredMembers(MVStore file) {
        this.file = file;
        peers = file.openMap("peers");
        members = file.openMap("members");
        dead = file.openMap("dead");
    }

    List<Address> peers() {
        return peers.keySet().stream().map(AddressCodec::read).toList();
    }

    List<Member> awaited() throws CorruptException {
        return read(members).stream()
                .map(saved -> saved.member().with(Status.ALIVE))
                .toList();
    }

    List<Departure> dead() throws CorruptException {
        return read(dead);
    }

    private static List<Departure> read(MVMap<Long, byte[]> map) throws CorruptException {
        List<Departure> found = new ArrayList<>();
        for (Map.Entry<Long, byte[]> saved : map.entrySet()) {
            found.add(DepartureCodec.read(saved.getKey(), saved.getValue()));
        }
        return found;
    }

    /** Returns whether to write the members now. A death, a dismissal or the agent's own leave is never postponed. */
    boolean isDue(SavedState held, long nowNanos) {
        boolean due = roster == null
                || roster.size() <= SMALL_ROSTER
                || roster.dead() != held.roster().dead()
                || held.keepsPeers()
                || nowNanos - changedNanos >= POSTPONED_NANOS;
        postponed = !due;
        return due;
    }

    /** Returns whether the last save has left the members out, so that another must follow. */
    boolean isPostponed() {
        return postponed;
    }

    boolean isWritten(SavedState held) {
        return held.roster() == roster
                && held.contacts().equals(contacts)
                && held.awaited().equals(awaited);
    }

    /** @param self the agent's own id */
    void write(SavedState held, long self, long nowNanos) {
        if (isWritten(held)) {
            return;
        }
        awaited = held.awaited();
        roster = held.roster();
        contacts = held.contacts();
        write(held.roster(), self, held.keepsPeers());
        StoreFile.write(DepartureCodec.bytes(held.dead()), dead);
        List<Departure> known = AwaitedMembers.toSave(self, held.roster(), awaited).stream()
                .map(member -> new Departure(member, 0))
                .toList();
        StoreFile.write(DepartureCodec.bytes(known), members);
        changedNanos = file.hasUnsavedChanges() ? nowNanos : nowNanos - POSTPONED_NANOS;
    }

    /** Writes the addresses of live, lasting peers and contacts. Without a live peer, the saved ones stay, except for members that have left. */
    private void write(Roster known, long self, boolean keepsPeers) {
        Set<Address> live = new LinkedHashSet<>();
        known.any(member -> {
            if (member.status().live() && !member.ephemeral() && member.id() != self) {
                live.add(member.address());
            }
            return live.size() >= PEERS_MAX;
        });
        if (!live.isEmpty()) {
            live.addAll(contacts);
        }
        if (keepsPeers) {
            live.forEach(address -> peers.putIfAbsent(AddressCodec.bytes(address), new byte[0]));
        } else if (!live.isEmpty() && !live.equals(savedPeers)) {
            savedPeers = live;
            Set<Address> gone = new HashSet<>(peers());
            gone.removeAll(live);
            gone.forEach(address -> peers.remove(AddressCodec.bytes(address)));
            live.forEach(address -> peers.putIfAbsent(AddressCodec.bytes(address), new byte[0]));
        } else if (live.isEmpty()) {
            savedPeers = Set.of();
            known.forEach(member -> {
                if (member.status() == Status.LEFT) {
                    peers.remove(AddressCodec.bytes(member.address()));
                }
            });
        }
    }
}
