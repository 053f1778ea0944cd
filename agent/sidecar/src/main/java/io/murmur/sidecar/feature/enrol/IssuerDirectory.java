package io.murmur.sidecar.feature.enrol;

import io.murmur.protocol.expiry.Lifetime;
import io.murmur.protocol.roster.Address;
import io.murmur.protocol.roster.Member;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.Kind;
import io.murmur.protocol.state.Scope;
import io.murmur.protocol.wire.Bytes;
import io.murmur.protocol.wire.RecordReader;
import io.murmur.protocol.wire.RecordWriter;
import io.murmur.sidecar.api.http.Encodings;
import io.murmur.sidecar.host.node.Node;
import io.murmur.sidecar.host.node.Scan;
import io.murmur.sidecar.host.publish.PublishedIndex;
import io.murmur.sidecar.host.publish.Publisher;
import io.murmur.sidecar.trust.authority.Credential;
import io.murmur.sidecar.trust.authority.Delegation;
import io.murmur.sidecar.trust.security.LruMap;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The entries in which issuers publish their delegation and address, so that agents can renew at any of them. */
public final class IssuerDirectory {
    private static final String NAME = IssuerEntries.LISTING;
    private static final int VERIFIED_MAX = 1_024;
    private static final int COPIES_MAX = 256;

    private final Node node;
    private final Trust trust;
    private final IssuerEntries entries;
    private final Publisher publisher;
    private final Map<Claim, Boolean> verified = new LruMap<>(VERIFIED_MAX);

    /** That one of some authorities signed a delegation. */
    private record Claim(Delegation delegation, List<Bytes> authorities) {}

    /** An issuer, as it lists itself. */
    record Listing(Delegation delegation, Address address) {
        long id() {
            return delegation.id();
        }

        Bytes encode() {
            return new RecordWriter()
                    .sized(delegation.encode())
                    .u64(address.high())
                    .u64(address.low())
                    .u16(address.port())
                    .toBytes();
        }

        /** Returns null unless the entry is a listing that the issuer itself has published. */
        static @Nullable Listing of(Entry entry) {
            if (!entry.isOwned()
                    || entry.kind() != Kind.INLINE
                    || !PublishedIndex.name(entry.keyBytes()).equals(NAME)) {
                return null;
            }
            RecordReader from = new RecordReader(Bytes.of(entry.value()));
            Delegation delegation = Delegation.read(from.sized(Credential.BYTES_MAX));
            Address address = new Address(from.u64(), from.u64(), from.u16());
            return delegation != null && from.isComplete() && delegation.id() == entry.owner()
                    ? new Listing(delegation, address)
                    : null;
        }
    }

    IssuerDirectory(Node node, Trust trust, IssuerEntries entries) {
        this.node = node;
        this.trust = trust;
        this.entries = entries;
        this.publisher = new Publisher(node);
    }

    /** Returns a delegation that an agent has or had, or null. Verifies no signature. */
    public static @Nullable Delegation delegationOf(Node node, long agent) {
        List<Delegation> found = new ArrayList<>();
        Scan.of(node.view().state().marked()).forEach(entry -> {
            if (entry.scope() == Scope.SWARM
                    && (entry.owner() == agent || entry.owner() == node.self().id())) {
                copyIn(entry).filter(each -> each.id() == agent).forEach(found::add);
            }
        });
        return found.isEmpty() ? null : found.getFirst();
    }

    /** Returns the delegation in a listing or a copy, unverified. */
    private static Stream<Delegation> copyIn(Entry entry) {
        String name = entry.isOwned() && entry.kind() == Kind.INLINE ? PublishedIndex.name(entry.keyBytes()) : "";
        return name.startsWith(IssuerEntries.KNOWN) || name.startsWith(IssuerEntries.RETIRED)
                ? Optional.ofNullable(Delegation.read(Bytes.of(entry.value()))).stream()
                        .filter(each -> name.equals(nameOf(each)))
                : Optional.ofNullable(Listing.of(entry)).stream().map(Listing::delegation);
    }

    static String nameOf(Delegation copy) {
        return (copy.isRetirement() ? IssuerEntries.RETIRED : IssuerEntries.KNOWN) + Encodings.hex(copy.id());
    }

    /**
     * Copies the history into this agent's entries, where no other can withdraw it. That confirms its retirements.
     *
     * <p>An issuer withdraws its listing when its delegation ends, but others keep renewing its passports, and so still
     * need its log.
     */
    void keep(IssuerHistory history) {
        for (Delegation each : history.latest().values()) {
            var _ = publisher.publish(nameOf(each), each.encode(), Lifetime.FOREVER);
        }
    }

    /** Lists this agent as an issuer, or removes it if it has no delegation. */
    void publish(@Nullable Delegation own) {
        var _ = own == null
                ? publisher.withdraw(NAME)
                : publisher.publish(NAME, new Listing(own, node.self().address()).encode(), Lifetime.FOREVER);
    }

    /** Returns the issuers whose delegations are valid: this agent, the live ones, other groups', and the rest. */
    List<Listing> all() {
        Map<Long, Integer> ranks = new HashMap<>();
        IssuerHistory history = history();
        return entries.find(node.view(), NAME, _ -> true)
                .flatMap(entry -> Stream.ofNullable(Listing.of(entry)))
                .filter(listing -> trust.isInForce(listing.delegation) && isSigned(listing.delegation))
                .filter(listing -> !history.isRetired(listing.delegation.issuer()))
                .sorted(Comparator.<Listing>comparingInt(listing -> ranks.computeIfAbsent(listing.id(), this::rank))
                        .thenComparingLong(Listing::id))
                .toList();
    }

    /** Reads only the copies of issuers, so that no other member can have many signatures verified. */
    IssuerHistory history() {
        Map<Long, List<Delegation>> byOwner = new HashMap<>();
        Stream.of(NAME, IssuerEntries.RETIRED, IssuerEntries.KNOWN)
                .flatMap(prefix -> entries.find(node.view(), prefix, _ -> true))
                .forEach(entry ->
                        copyIn(entry).forEach(byOwner.computeIfAbsent(entry.owner(), _ -> new ArrayList<>())::add));
        return new IssuerHistory(byOwner.entrySet().stream()
                .filter(held -> held.getValue().stream().anyMatch(each -> each.id() == held.getKey() && isSigned(each)))
                .flatMap(held -> held.getValue().stream().limit(COPIES_MAX))
                .distinct()
                .filter(each -> !trust.revoked().test(each.issuer()) && isSigned(each))
                .toList());
    }

    /** Returns whether all issuers of a principal are live members of this agent's group. */
    boolean allLive(String principal) {
        return of(principal).stream().allMatch(listing -> rank(listing.id()) <= 1);
    }

    private int rank(long id) {
        Member member = node.view().roster().find(id);
        if (member == null) {
            return 2;
        }
        return id == node.self().id() ? 0 : member.status().live() ? 1 : 3;
    }

    private synchronized boolean isSigned(Delegation delegation) {
        return verified.computeIfAbsent(
                new Claim(delegation, trust.authorities().all()), _ -> trust.isSigned(delegation));
    }

    /** Returns the valid issuers of a principal, in the order of {@link #all}. */
    List<Listing> of(String principal) {
        return all().stream()
                .filter(listing -> listing.delegation.principal().equals(principal))
                .toList();
    }

    /** Returns the issuers that can renew a passport, its own issuer first. */
    List<Address> issuersFor(Credential credential) {
        return of(credential.passport().principal()).stream()
                .sorted(Comparator.comparing(listing -> credential.issuers().indexOf(listing.delegation.issuer()) != 0))
                .map(Listing::address)
                .toList();
    }
}
