package io.murmur.sidecar.feature.admin;

import static io.murmur.sidecar.testing.CommandRun.at;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.hierarchical.keys.KeyPlan;
import io.murmur.hierarchical.keys.KeyPlanner;
import io.murmur.hierarchical.keys.KeyStep;
import io.murmur.hierarchical.keys.KeyTally;
import io.murmur.protocol.agent.Outcome;
import io.murmur.protocol.expiry.Lifetime;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.testing.Eventually;
import io.murmur.protocol.wire.Bytes;
import io.murmur.sidecar.api.http.Encodings;
import io.murmur.sidecar.api.http.Requests;
import io.murmur.sidecar.host.publish.Publisher;
import io.murmur.sidecar.run.Sidecar;
import io.murmur.sidecar.testing.TestAuthority;
import io.murmur.sidecar.testing.TestSwarm;
import io.murmur.sidecar.trust.authority.KeyPermit;
import io.murmur.sidecar.trust.authority.SwarmFile;
import io.murmur.sidecar.trust.security.Keyring;
import io.murmur.sidecar.trust.security.PlannedKeys;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** With an authority and proven senders, only an agent with a permit changes the swarm's keys. */
@Timeout(120)
@Tag("slow")
class KeyPermitIT {
    private final Path folder;
    private final TestAuthority authority;

    KeyPermitIT(@TempDir Path folder) {
        this.folder = folder;
        this.authority = TestAuthority.create(folder);
    }

    private String permit(Sidecar agent) {
        String id = Encodings.hex(agent.node().self().id());
        authority.sign("permit", id, "--out=" + folder);
        return folder.resolve(id + ".permit").toString();
    }

    private static List<Integer> keys(Sidecar agent) {
        return agent.operations().keys().ring().keyIds();
    }

    /** Publishes a plan that adds a key, past the agent's own check, and waits until another agent has handled it. */
    private static void forge(Sidecar liar, @Nullable KeyPermit permit, Sidecar honest) {
        Keyring ring = liar.operations().keys().ring();
        String key = Keyring.generate(new SecureRandom());
        KeyPlan plan = new KeyPlanner(ring.keyIds(), null, new KeyTally(List.of(), KeyTally.Extent.WHOLE))
                .plan(
                        new KeyStep(KeyStep.Kind.ADD, Keyring.keyId(key)),
                        PlannedKeys.wrapper(ring.plus(key), new SecureRandom()));
        Outcome outcome = new Publisher(liar.node())
                .writeOnce(KeyPlan.NAME, new IssuedPlan(plan, permit).encode(), Lifetime.FOREVER)
                .join();
        Entry written = assertInstanceOf(Outcome.Written.class, outcome).entry();
        Eventually.until(() -> written.equals(honest.node().view().state().get(written.key())));
        honest.operations().keys().tick();
    }

    @Test
    void theOthersFollowOnlyTheAgentThatThePermitNamesUntilItIsRevoked() throws Exception {

        String settings = "security: {envelopeMin: 3, authority: '%s'}".formatted(authority.publicFile());
        try (TestSwarm swarm = new TestSwarm("api: {writeWait: 30s}", settings).withKeyFiles(folder)) {
            Sidecar trusted = swarm.start();
            Sidecar liar = swarm.start();
            List<Integer> first = keys(trusted);
            String permit = permit(trusted);

            assertTrue(at(trusted, "keys", "add").err().contains("murmur ca permit"));
            assertTrue(at(liar, "keys", "permit", permit).err().contains("the permit is for agent"));
            forge(liar, null, trusted);
            forge(liar, SwarmFile.KEY_PERMIT.read(Path.of(permit)), trusted);
            forge(liar, new KeyPermit(liar.node().self().id(), 0, Long.MAX_VALUE, Bytes.of(new byte[64])), trusted);
            assertEquals(first, keys(trusted));

            at(trusted, "keys", "permit", permit).assertSuccess();
            trusted.operations().keys().add();
            Eventually.until(() -> keys(liar).size() == 2);
            assertEquals(keys(trusted), keys(liar));

            List<Integer> second = keys(trusted);
            KeyPermit stolen = SwarmFile.KEY_PERMIT.read(Path.of(permit(liar)));
            String id = Encodings.hex(liar.node().self().id());
            at(trusted, "revoke", "--member=" + id, authority.keyOption()).assertSuccess();
            Eventually.until(
                    () -> Requests.to(trusted).get("/v1/revocations").body().contains(id));
            forge(liar, stolen, trusted);
            assertEquals(second, keys(trusted));
        }
    }
}
