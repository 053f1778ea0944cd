package io.murmur.sidecar.feature.enrol;

import io.murmur.protocol.roster.Address;
import io.murmur.protocol.wire.Bytes;
import io.murmur.sidecar.trust.authority.Credential;
import io.murmur.sidecar.trust.security.Keyring;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The environment of an {@link Applicant} that is cut off, has no token, and reaches one issuer. */
final class KeyRequests implements Applicant.Environment {
    private static final int SECONDS = 10;

    private final WorldKeys keys;
    private final TestIssuer issuer;
    private final Queue<Bytes> responses = new ArrayDeque<>();

    KeyRequests(WorldKeys keys, TestIssuer issuer) {
        this.keys = keys;
        this.issuer = issuer;
    }

    void run(Applicant applicant) {
        for (int second = 0; second < SECONDS && isCutOff(); second++) {
            applicant.tick();
            while (!responses.isEmpty()) {
                applicant.receive(TestIssuer.SOURCE, responses.remove());
            }
        }
    }

    @Override
    public boolean enrols() {
        return false;
    }

    @Override
    public JoinToken token() throws IOException {
        throw new IOException("no token");
    }

    @Override
    public @Nullable Credential issueOwn() {
        return null;
    }

    @Override
    public List<Address> issuersFor(Credential credential) {
        return List.of(TestIssuer.SOURCE);
    }

    @Override
    public List<Address> contacts() {
        return List.of();
    }

    @Override
    public boolean deliversKeys() {
        return true;
    }

    @Override
    public boolean isCutOff() {
        return !keys.ring().keyIds().contains(issuer.keys.keyIds().getFirst());
    }

    @Override
    public boolean adopt(Grant grant) {
        return keys.receive(Keyring.of(grant.swarmId(), grant.keys()));
    }

    @Override
    public void send(Address to, EnrolmentRequest request) {} // under a key that the issuer lacks

    @Override
    public void send(Address to, JoinRequest request) {
        Stream.ofNullable(issuer.deliver(request.encode())).forEach(responses::add);
    }
}
