package io.murmur.ledger.link;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.murmur.ledger.api.LedgerIdentity;
import io.murmur.protocol.wire.Bytes;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class CertificatesTest {
    private final List<Bytes> secrets = new ArrayList<>(List.of(text("old")));
    private final Set<Bytes> revoked = new HashSet<>();
    private final Certificates own = agent("ada");
    private final X509Certificate ben = certificate("ben");
    private final X509Certificate cleo = certificate("cleo");

    /** An identity whose proof is a name. */
    private record Named(Bytes name, Set<Bytes> revoked) implements LedgerIdentity {
        @Override
        public Bytes prove(Bytes tlsKey) {
            return name;
        }

        @Override
        public String refusal(Bytes tlsKey, Bytes proof) {
            return stillAdmits(proof) ? "" : "revoked";
        }

        @Override
        public boolean stillAdmits(Bytes proof) {
            return !revoked.contains(proof);
        }

        @Override
        public String exclusion() {
            return "";
        }
    }

    private static Bytes text(String text) {
        return Bytes.of(text.getBytes(UTF_8));
    }

    private Certificates agent(String name) {
        return new Certificates(() -> secrets, new Named(text(name), revoked));
    }

    private X509Certificate certificate(String name) {
        return agent(name).presented().getFirst().certificate();
    }

    @Test
    void aRevocationReopensEveryAddressWhereTheAgentHasRespondedAndNoOther() {
        assertEquals("", own.refusal(cleo, "shared:1"));
        assertEquals("", own.refusal(ben, "shared:1"));
        assertEquals("", own.refusal(ben, "ben:1"));
        assertEquals(Optional.empty(), own.refresh());

        revoked.add(text("cleo"));

        assertEquals(Optional.of(Set.of("ben:1")), own.refresh());
        assertEquals("revoked", own.refusal(cleo));
        assertEquals(Optional.empty(), own.refresh());
    }

    @Test
    void aRemovedSecretReopensAllConnectionsAndRefusesItsCertificates() {
        assertEquals("", own.refusal(ben, "ben:1"));

        secrets.set(0, text("new"));

        assertEquals(Optional.of(Set.of()), own.refresh());
        assertEquals("it has no key of this swarm", own.refusal(ben));
    }
}
