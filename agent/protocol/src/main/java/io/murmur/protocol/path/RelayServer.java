package io.murmur.protocol.path;

import io.murmur.protocol.host.AgentContext;
import io.murmur.protocol.path.PathMessage.Request;
import io.murmur.protocol.roster.Address;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The slots of the agents for which this one relays. A slot expires without heartbeats. */
final class RelayServer {
    /** Slots are numbered from 1 to this. */
    static final int SLOTS = 0xFFFF;

    static final int CLIENTS_MAX = 128;

    /** A restarted or copied agent gets a slot of its own, so that duplicates can detect each other. */
    private static final int SLOTS_PER_AGENT_MAX = 3;

    private static final long EXPIRY_NANOS = 10_000_000_000L;

    private final AgentContext local;
    private final Map<Integer, Client> clients = new LinkedHashMap<>(2);

    /** An agent with a slot. The nonce identifies its process, and {@code source} is the outside of its NAT mapping. */
    record Client(long id, long nonce, Address source, long heardNanos) {}

    RelayServer(AgentContext local) {
        this.local = local;
    }

    /** Grants or renews the first suitable slot from the requested one. Returns 0 if there is none. */
    int grant(long id, Request request, Address source) {
        int slot = request.slot();
        Client holder = find(slot);
        while (holder != null && (holder.id != id || holder.nonce != request.nonce())) {
            slot = slot % SLOTS + 1;
            holder = find(slot);
        }
        if (holder == null && !accepts(id)) {
            return 0;
        }
        clients.put(slot, new Client(id, request.nonce(), source, local.nowNanos()));
        assert slot >= 1 && slot <= SLOTS && clients.size() <= CLIENTS_MAX : "an invalid slot, or too many clients";
        return slot;
    }

    private boolean accepts(long id) {
        return size() < CLIENTS_MAX
                && clients.values().stream().filter(client -> client.id == id).count() < SLOTS_PER_AGENT_MAX;
    }

    @Nullable
    Client find(int slot) {
        Client client = clients.get(slot);
        return client == null || isExpired(client) ? null : client;
    }

    boolean isHeldBy(int slot, long id) {
        Client client = find(slot);
        return client != null && client.id == id;
    }

    int size() {
        clients.values().removeIf(this::isExpired);
        return clients.size();
    }

    private boolean isExpired(Client client) {
        return local.nowNanos() - client.heardNanos > EXPIRY_NANOS;
    }
}
