package io.murmur.hierarchical.tree.spread;

import io.murmur.protocol.host.AgentContext;
import io.murmur.protocol.roster.Address;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.wire.DatagramWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** The entries that one round of announcements offers, by recipient. Most rounds have a few recipients. */
final class Offers {
    private final List<Recipient> recipients = new ArrayList<>();

    /** Recipients share a list of entries until one is offered more. */
    private static final class Recipient {
        final Address address;
        List<Entry> entries;
        boolean shares = true;

        Recipient(Address address, List<Entry> entries) {
            this.address = address;
            this.entries = entries;
        }
    }

    boolean isEmpty() {
        return recipients.isEmpty();
    }

    /** Adds entries for a recipient. The caller must not change the list afterwards. */
    void add(Address to, List<Entry> entries) {
        Recipient known = find(to);
        if (known == null) {
            recipients.add(new Recipient(to, entries));
            return;
        }
        if (known.shares) {
            known.entries = new ArrayList<>(known.entries);
            known.shares = false;
        }
        known.entries.addAll(entries);
    }

    /** Adds entries for a recipient that has none yet. */
    void addIfAbsent(Address to, List<Entry> entries) {
        if (find(to) == null) {
            recipients.add(new Recipient(to, entries));
        }
    }

    private @Nullable Recipient find(Address address) {
        for (Recipient recipient : recipients) {
            if (recipient.address.equals(address)) {
                return recipient;
            }
        }
        return null;
    }

    /** Sends the offers while the budget lasts. Returns the number of recipients. */
    int send(AgentContext local, BooleanSupplier hasBudget) {
        int contacts = 0;
        for (Recipient recipient : recipients) {
            if (hasBudget.getAsBoolean()) {
                send(local, recipient.address, recipient.entries, hasBudget);
                contacts++;
            }
        }
        return contacts;
    }

    private static void send(AgentContext local, Address to, List<Entry> entries, BooleanSupplier hasBudget) {
        DatagramWriter datagram = local.open(to);
        for (Entry entry : entries) {
            if (!offer(datagram, entry)) {
                local.send(to, datagram);
                if (!hasBudget.getAsBoolean()) {
                    return;
                }
                datagram = local.open(to);
                offer(datagram, entry);
            }
        }
        local.send(to, datagram);
    }

    private static boolean offer(DatagramWriter datagram, Entry entry) {
        return datagram.offer(entry.key().prefix(), entry.version(), entry.owner());
    }
}
