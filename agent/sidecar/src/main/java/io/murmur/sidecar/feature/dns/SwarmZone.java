package io.murmur.sidecar.feature.dns;

import io.murmur.sidecar.feature.service.Found;
import io.murmur.sidecar.feature.service.Search;
import io.murmur.sidecar.feature.service.Services;
import io.murmur.sidecar.host.node.Node;
import io.murmur.sidecar.host.node.View;
import io.murmur.sidecar.os.transport.Addresses;
import io.netty.handler.codec.dns.DnsRecordType;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Resolves names in the zone {@code murmur.} from the agent's current view. Not thread-safe.
 * <ul>
 * <li>{@code web.service.murmur.} or {@code _web._tcp.service.murmur.}: a service's healthy instances, nearest first.
 * <li>{@code ada.member.murmur.}: a live member, by name or id.
 * <li>{@code 7f000001.addr.murmur.}: an address in hexadecimal, used as an SRV target.
 * </ul>
 */
final class SwarmZone {
    static final String ZONE = "murmur.";

    private static final String SERVICE = "service." + ZONE;
    private static final String MEMBER = "member." + ZONE;
    private static final String ADDRESS = "addr." + ZONE;
    private static final String NAME_SERVER = "ns." + ZONE;

    /** Names with descendants. A resolver that queries label by label stops at the first NXDOMAIN (RFC 8020). */
    private static final Set<String> BRANCHES =
            Set.of(ZONE, SERVICE, "_tcp." + SERVICE, "_udp." + SERVICE, MEMBER, ADDRESS);

    /** Cached records expire because latency can reorder instances without any change in the catalogue. */
    private static final long CACHE_NANOS = TimeUnit.SECONDS.toNanos(1);

    private static final Search ANY = new Search(List.of(), true, false, 1);
    private static final Search HEALTHY = new Search(List.of(), false, false, 1);

    private final Node node;
    private final Services services;
    private final InetAddress server;

    /** Holds only existing services, so queries cannot make it grow. */
    private final Map<String, ServiceRecords> cache = new HashMap<>();

    /** Null until a member of another group is asked for. */
    private @Nullable RemoteMembers remoteMembers;

    private long cachedChanges;
    private long cachedAtNanos;

    SwarmZone(Node node, Services services, InetAddress server) {
        this.server = server;
        this.node = node;
        this.services = services;
    }

    /** @param name a fully qualified name, in any case */
    DnsReply find(String name, DnsRecordType type) {
        boolean awaitsState = node.view().awaitsState();
        DnsReply reply = lookUp(name.toLowerCase(Locale.ROOT), type);
        return awaitsState && reply.isNegative() ? DnsReply.UNKNOWN : reply;
    }

    private DnsReply lookUp(String name, DnsRecordType type) {
        if (!name.equals(ZONE) && !name.endsWith("." + ZONE)) {
            return DnsReply.REFUSED;
        }
        if (BRANCHES.contains(name)) {
            return name.equals(ZONE) ? apex(type) : DnsReply.NO_DATA;
        }
        if (name.equals(NAME_SERVER)) {
            return addresses(List.of(server), type);
        }
        if (name.endsWith("." + SERVICE)) {
            View view = node.view();
            return view.isIncomplete() || !view.hasState() ? DnsReply.UNKNOWN : service(head(name, SERVICE), type);
        }
        if (name.endsWith("." + MEMBER)) {
            return member(head(name, MEMBER), type);
        }
        return name.endsWith("." + ADDRESS) ? addresses(digits(head(name, ADDRESS)), type) : DnsReply.NO_NAME;
    }

    private DnsReply apex(DnsRecordType type) {
        if (type.equals(DnsRecordType.NS)) {
            return DnsReply.of(List.of(ResourceRecord.nameServer(NAME_SERVER)));
        }
        return type.equals(DnsRecordType.SOA) ? DnsReply.of(List.of(authority())) : DnsReply.NO_DATA;
    }

    /** A member's name may contain dots, in which case its ancestors exist too (RFC 8020). */
    private DnsReply member(String head, DnsRecordType type) {
        List<InetAddress> found = members(head);
        boolean ancestor = found.isEmpty()
                && node.view()
                        .roster()
                        .any(member -> member.status().live()
                                && member.name().toLowerCase(Locale.ROOT).endsWith("." + head));
        if (ancestor) {
            return DnsReply.NO_DATA;
        }
        return found.isEmpty() && node.config().hierarchical() ? remoteMember(head, type) : addresses(found, type);
    }

    private DnsReply remoteMember(String name, DnsRecordType type) {
        if (remoteMembers == null) {
            remoteMembers = new RemoteMembers(node);
        }
        CompletableFuture<RemoteMembers.Addressed> gather = remoteMembers.find(name);
        if (!gather.isDone()) {
            return DnsReply.UNKNOWN.unless(gather);
        }
        RemoteMembers.Addressed found = gather.join();
        return found.addresses().isEmpty() && !found.conclusive()
                ? DnsReply.UNKNOWN
                : addresses(found.addresses(), type);
    }

    private static String head(String name, String branch) {
        return name.substring(0, name.length() - branch.length() - 1);
    }

    /** Returns the zone's SOA record, which accompanies negative responses. */
    ResourceRecord authority() {
        return ResourceRecord.authority(
                ZONE, NAME_SERVER, (int) services.changes(), node.config().dns().ttlSeconds());
    }

    private DnsReply service(String head, DnsRecordType type) {
        boolean srvStyle = head.startsWith("_") && (head.endsWith("._tcp") || head.endsWith("._udp"));
        String service = srvStyle ? head.substring(1, head.length() - 5) : head;
        expireCache();
        ServiceRecords records = cache.get(service);
        if (records != null) {
            return records.reply(type);
        }
        Found found = services.peek(service, HEALTHY);
        if (found.ranks().isEmpty() && !found.conclusive()) {
            return DnsReply.UNKNOWN.unless(found.pending());
        }
        if (found.ranks().isEmpty() && services.peek(service, ANY).ranks().isEmpty()) {
            return DnsReply.NO_NAME;
        }
        records = new ServiceRecords(found.ranks());
        if (found.pending() == null) {
            cache.put(service, records);
        }
        return records.reply(type).unless(found.pending());
    }

    private void expireCache() {
        long changes = services.changes();
        long now = System.nanoTime();
        if (changes != cachedChanges || now - cachedAtNanos > CACHE_NANOS) {
            cache.clear();
            cachedChanges = changes;
            cachedAtNanos = now;
        }
    }

    static String target(InetAddress address) {
        return HexFormat.of().formatHex(address.getAddress()) + "." + ADDRESS;
    }

    private List<InetAddress> members(String name) {
        List<InetAddress> found = new ArrayList<>();
        boolean isId = name.length() == 2 * Long.BYTES && name.chars().allMatch(HexFormat::isHexDigit);
        long id = isId ? HexFormat.fromHexDigitsToLong(name) : 0;
        node.view().roster().forEach(member -> {
            boolean named = member.name().equalsIgnoreCase(name) || (isId && member.id() == id);
            if (named && member.status().live() && !member.address().isRelayed()) {
                found.add(Addresses.socket(member.address()).getAddress());
            }
        });
        return found;
    }

    private static List<InetAddress> digits(String head) {
        try {
            return List.of(InetAddress.getByAddress(HexFormat.of().parseHex(head)));
        } catch (UnknownHostException | IllegalArgumentException e) {
            return List.of();
        }
    }

    private static DnsReply addresses(List<InetAddress> addresses, DnsRecordType type) {
        if (addresses.isEmpty()) {
            return DnsReply.NO_NAME;
        }
        return DnsReply.of(addresses.stream()
                .filter(address -> type.equals(DnsRecordType.ANY)
                        || type.equals(address instanceof Inet4Address ? DnsRecordType.A : DnsRecordType.AAAA))
                .map(address -> ResourceRecord.address(ResourceRecord.QUERY_NAME, address))
                .toList());
    }
}
