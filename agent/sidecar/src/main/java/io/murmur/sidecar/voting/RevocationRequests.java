package io.murmur.sidecar.voting;

import io.murmur.hierarchical.voting.chain.Passports;
import io.murmur.hierarchical.voting.epoch.Passport;
import io.murmur.hierarchical.voting.epoch.Revocation;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.Scope;
import io.murmur.protocol.wire.Bytes;
import io.murmur.sidecar.authority.SwarmFile;
import io.murmur.sidecar.authority.SwarmFileException;
import io.murmur.sidecar.http.ApiException;
import io.murmur.sidecar.http.Encodings;
import io.murmur.sidecar.http.Problem;
import io.murmur.sidecar.kv.Entries;
import io.murmur.sidecar.node.Condition;
import io.murmur.sidecar.node.Creation;
import io.murmur.sidecar.node.Node;
import io.murmur.sidecar.security.VoteSignatures;
import io.murmur.sidecar.voting.DecisionDocuments.RevocationDocument;
import java.nio.charset.StandardCharsets;

/** Verifies and publishes revocations. */
record RevocationRequests(Node node, Entries entries) {
    RevocationDocument publish(byte[] body, Creation creation) throws ApiException {
        VotingPreconditions needs = new VotingPreconditions(node);
        needs.requireAuthority();
        Revocation revocation = read(body);
        needs.requireSigned(authority -> revocation.isSignedBy(authority, new VoteSignatures(), new Hasher()));
        byte[] key = Passports.key(node.publicKey(), revocation, new Hasher());
        if (!isPublished(key, revocation)) {
            var _ = entries.put(key, revocation.encode().toArray(), Scope.SWARM, Condition.NONE, creation);
        }
        return new RevocationDocument(
                Encodings.hex(revocation.id(new Hasher())), revocation.untilMillis(), isRenewed(revocation));
    }

    /** An earlier revocation must not overwrite a later one, which covers more passports. */
    private boolean isPublished(byte[] key, Revocation revocation) {
        Entry entry = node.view().find(Scope.SWARM, Scope.SWARM.position(key, new Hasher()));
        Revocation published = entry == null ? null : Revocation.read(Bytes.of(entry.value()));
        return published != null && published.fromMillis() >= revocation.fromMillis();
    }

    private boolean isRenewed(Revocation revocation) {
        byte[] key = Passports.key(revocation.agent(), new Hasher());
        Entry entry = node.view().find(Scope.SWARM, Scope.SWARM.position(key, new Hasher()));
        Passport published = entry == null ? null : Passport.read(Bytes.of(entry.value()));
        return published != null && !revocation.covers(published, new Hasher());
    }

    private static Revocation read(byte[] body) throws ApiException {
        try {
            return SwarmFile.REVOCATION.parse(new String(body, StandardCharsets.UTF_8));
        } catch (SwarmFileException e) {
            throw new ApiException(
                    Problem.badRequest("the body must be a file written by `murmur ca revoke`: " + e.getMessage()));
        }
    }
}
