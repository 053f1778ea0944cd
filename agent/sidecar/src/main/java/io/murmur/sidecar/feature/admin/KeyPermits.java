package io.murmur.sidecar.feature.admin;

import io.murmur.config.Config;
import io.murmur.protocol.identity.Revocation;
import io.murmur.protocol.identity.SignatureCheck;
import io.murmur.protocol.state.Version;
import io.murmur.sidecar.api.http.Encodings;
import io.murmur.sidecar.feature.admin.OperationException.Reason;
import io.murmur.sidecar.host.publish.PublishedIndex;
import io.murmur.sidecar.trust.authority.Authorities;
import io.murmur.sidecar.trust.authority.DelegationFile;
import io.murmur.sidecar.trust.authority.KeyPermit;
import io.murmur.sidecar.trust.security.VoteSignatures;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.LongFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Decides which agents may change the swarm's keys and its capacity. With an authority and proven senders, that takes a
 * {@link KeyPermit}. Thread-safe.
 */
final class KeyPermits {
    private final List<Path> delegationFiles;
    private final long self;
    private final LongFunction<@Nullable Revocation> revocations;
    private final SignatureCheck signatures = new VoteSignatures();
    /** Null if every member may change the keys. */
    private final @Nullable Authorities authorities;

    private volatile @Nullable KeyPermit own;

    KeyPermits(Config config, Authorities authorities, long self, LongFunction<@Nullable Revocation> revocations) {
        Config.Security security = config.security();
        this.delegationFiles = DelegationFile.paths(config);
        this.self = self;
        this.revocations = revocations;
        boolean required = security.envelopeMin() == 3 && !security.authority().isEmpty();
        this.authorities = required ? authorities : null;
    }

    boolean areRequired() {
        return authorities != null;
    }

    /** Returns whether the author of a plan was allowed to issue it. */
    boolean allows(PublishedIndex.Item<IssuedPlan> issued) {
        return allows(issued, issued.value().permit());
    }

    synchronized boolean allows(PublishedIndex.Item<?> issued, @Nullable KeyPermit permit) {
        return authorities == null
                || (permit != null
                        && permit.covers(issued.owner(), Version.millis(issued.version()))
                        && authorities.anySigned(key -> permit.isSignedBy(key, signatures)));
    }

    /** Returns whether the author of an entry has been revoked since its permit began. */
    boolean isRevoked(PublishedIndex.Item<?> issued, @Nullable KeyPermit permit) {
        Revocation revocation = revocations.apply(issued.owner());
        return permit != null && revocation != null && revocation.atMillis() >= permit.fromMillis();
    }

    /** Accepts a permit for this agent, which holds it until it restarts. */
    synchronized void install(KeyPermit permit) throws OperationException {
        if (authorities == null) {
            throw new OperationException(
                    Reason.PERMIT, "this agent needs no permit, because it lacks security.authority or envelopeMin: 3");
        }
        if (!authorities.anySigned(key -> permit.isSignedBy(key, signatures))) {
            throw new OperationException(Reason.PERMIT, "the permit is not signed by the key in security.authority");
        }
        own = requireValid(permit, "keys");
    }

    /** Returns the permit for a change that this agent makes now, or null if it needs none. */
    @Nullable
    KeyPermit require(String subject) throws OperationException {
        return authorities == null ? null : requireValid(find(authorities).orElse(own), subject);
    }

    /** Returns this agent's valid permit, or null if it has or needs none. */
    @Nullable
    KeyPermit held() {
        return authorities == null ? null : find(authorities).orElse(null);
    }

    /** Returns a valid permit, installed or in an issuer's delegation file. Prefers the current authority's. */
    private Optional<KeyPermit> find(Authorities trusted) {
        List<KeyPermit> permits = delegationFiles.stream()
                .flatMap(file -> Stream.ofNullable(DelegationFile.permitIn(file)))
                .toList();
        return trusted.all().stream()
                .flatMap(key -> Stream.concat(Stream.ofNullable(own), permits.stream())
                        .filter(permit ->
                                permit.covers(self, System.currentTimeMillis()) && permit.isSignedBy(key, signatures)))
                .findFirst();
    }

    private KeyPermit requireValid(@Nullable KeyPermit permit, String subject) throws OperationException {
        if (permit != null && permit.covers(self, System.currentTimeMillis())) {
            return permit;
        }
        String id = Encodings.hex(self);
        String problem = permit == null
                ? "a change of " + subject + " needs the authority's permit"
                : permit.agent() != self
                        ? "the permit is for agent " + Encodings.hex(permit.agent())
                        : "the permit is not valid at this time";
        throw new OperationException(
                Reason.PERMIT,
                problem + ": run `murmur ca permit " + id + "`, and then `murmur keys permit " + id + ".permit`");
    }
}
