package io.murmur.sidecar.feature.enrol;

import io.murmur.protocol.expiry.Lifetime;
import io.murmur.protocol.roster.Address;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.Kind;
import io.murmur.protocol.state.OwnedName;
import io.murmur.protocol.state.Scope;
import io.murmur.protocol.wire.Bytes;
import io.murmur.protocol.wire.RecordReader;
import io.murmur.protocol.wire.RecordWriter;
import io.murmur.sidecar.host.node.Node;
import io.murmur.sidecar.host.publish.PublishedIndex;
import io.murmur.sidecar.host.publish.Publisher;
import io.murmur.sidecar.trust.authority.Credential;
import io.murmur.sidecar.trust.authority.Delegation;
import io.murmur.sidecar.trust.security.OwnerKey;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The entries in which issuers publish their delegation and address, so that agents can renew at any of them. */
public final class IssuerDirectory {
    private static final String NAME = OwnedName.RESERVED + "issuer";

    private final Node node;
    private final Trust trust;
    private final Publisher publisher;

    private record Listing(Delegation delegation, Address address) {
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
            return delegation != null && from.isComplete() && OwnerKey.idOf(delegation.issuer()) == entry.owner()
                    ? new Listing(delegation, address)
                    : null;
        }
    }

    IssuerDirectory(Node node, Trust trust) {
        this.node = node;
        this.trust = trust;
        this.publisher = new Publisher(node);
    }

    /** Returns the delegation that an agent has published, or null. Verifies no signature, and scans the whole state. */
    public static @Nullable Delegation delegationOf(Node node, long agent) {
        List<Delegation> found = new ArrayList<>();
        node.view().state().forEach(Scope.SWARM, entry -> {
            Listing listing = entry.owner() == agent ? Listing.of(entry) : null;
            if (listing != null) {
                found.add(listing.delegation);
            }
        });
        return found.isEmpty() ? null : found.getFirst();
    }

    /** Lists this agent as an issuer, or removes it if it has no delegation. */
    void publish(@Nullable Delegation own) {
        var _ = own == null
                ? publisher.withdraw(NAME)
                : publisher.publish(NAME, new Listing(own, node.self().address()).encode(), Lifetime.FOREVER);
    }

    /** Returns the issuers that can renew a passport, its own issuer first. Scans the whole state. */
    List<Address> issuersFor(Credential credential) {
        List<Address> found = new ArrayList<>();
        node.view().state().forEach(Scope.SWARM, entry -> {
            Listing listing = Listing.of(entry);
            if (listing != null
                    && listing.delegation
                            .principal()
                            .equals(credential.passport().principal())
                    && trust.isInForce(listing.delegation)
                    && trust.isSigned(listing.delegation)) {
                boolean own = credential.issuers().indexOf(listing.delegation.issuer()) == 0;
                found.add(own ? 0 : found.size(), listing.address);
            }
        });
        return found;
    }
}
