package io.murmur.hierarchical.tree.group;

import io.murmur.hierarchical.tree.model.Contact;
import io.murmur.hierarchical.tree.wire.ElectionMessage;
import io.murmur.hierarchical.tree.wire.Ids;
import io.murmur.hierarchical.tree.wire.Slice;
import io.murmur.hierarchical.tree.wire.TreeCodec;
import io.murmur.hierarchical.tree.wire.TreeMessage;
import io.murmur.protocol.roster.Address;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

/**
 * Chooses the unit members whose addresses are piggybacked on an election message. The receiver's relay targets come
 * first, then the newest members, which only the leader may know, then the rest in round-robin order. Vote requests and
 * transfers always carry addresses; heartbeats do so only briefly after a reconfiguration.
 */
final class MemberAddresses {
    /** How long heartbeats carry addresses after a reconfiguration. */
    private static final long PIGGYBACK_NANOS = 5_000_000_000L;

    /** The maximum number of members that count as new. */
    private static final int FRESH_MAX = 24;

    /** Marks that the next address did not fit. */
    private static final int FULL = -1;

    private final LongFunction<@Nullable Address> addresses;
    private Ids members = Ids.NONE;
    private List<Long> fresh = List.of();
    private long untilNanos;
    private int cursor;

    /**
     * Starts without members.
     *
     * @param addresses resolves a member's address, or returns null if it is unknown
     */
    MemberAddresses(LongFunction<@Nullable Address> addresses) {
        this.addresses = addresses;
    }

    /** Replaces the members, and marks the added ones as new. */
    void setMembers(Ids next, long nowNanos) {
        Set<Long> latest = new LinkedHashSet<>();
        for (int i = 0; members.size() > 0 && i < next.size(); i++) {
            if (!members.contains(next.at(i))) {
                latest.add(next.at(i));
            }
        }
        fresh.stream().filter(next::contains).forEach(latest::add);
        fresh = latest.stream().limit(FRESH_MAX).toList();
        members = next;
        untilNanos = nowNanos + PIGGYBACK_NANOS;
    }

    /** Assumes that every member has the addresses of the others, so that heartbeats need not carry them. */
    void assumeKnown() {
        untilNanos = Long.MIN_VALUE;
    }

    /** Returns as many members to piggyback on a message as fit into {@code space} bytes. */
    List<Contact> select(ElectionMessage.Relayable message, int space, long nowNanos) {
        List<Contact> contacts = new ArrayList<>();
        if (message instanceof ElectionMessage.Heartbeat && nowNanos >= untilNanos) {
            return contacts;
        }
        Slice slice = message.slice();
        int left = space;
        for (int index = 0; !slice.isEmpty() && index < members.size(); index++) {
            left = slice.contains(index) ? append(contacts, members.at(index), left) : left;
        }
        for (long id : fresh) {
            left = append(contacts, id, left);
        }
        for (int i = 0; i < members.size() && left >= 0; i++) {
            cursor %= members.size();
            left = append(contacts, members.at(cursor), left);
            cursor += left < 0 ? 0 : 1; // a member that does not fit goes first next time
        }
        return contacts;
    }

    /** Adds a member if its address is known. Returns the remaining bytes, or {@link #FULL} if it did not fit. */
    private int append(List<Contact> contacts, long id, int space) {
        Address address = addresses.apply(id);
        if (address == null || contacts.stream().anyMatch(contact -> contact.id() == id)) {
            return space;
        }
        Contact contact = new Contact(id, address);
        int bytes = TreeCodec.bytes(contact);
        if (bytes > space || contacts.size() == TreeMessage.ADDRESS_LIST_MAX) {
            return FULL;
        }
        contacts.add(contact);
        return space - bytes;
    }
}
