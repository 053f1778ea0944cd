package io.murmur.sidecar.feature.enrol;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.protocol.wire.Bytes;
import io.murmur.sidecar.os.health.Trouble;
import io.murmur.sidecar.os.health.Troubles;
import io.murmur.sidecar.trust.authority.Authority;
import io.murmur.sidecar.trust.authority.DelegationFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Which of the delegations that members offer an agent adopts. */
class OwnDelegationTest {
    private final TestIssuer.World world = new TestIssuer.World();
    private final Bytes self = TestIssuer.newKey().publicKey();
    private final Troubles troubles = new Troubles();
    private final Path file;
    private final OwnDelegation own;

    OwnDelegationTest(@TempDir Path folder) {
        file = folder.resolve(DelegationFile.NAME);
        own = new OwnDelegation(List.of(file), false, self, world.trust, troubles);
    }

    private static DelegationFile sign(Authority authority, Bytes issuer, int days) {
        return DelegationFile.sign(authority, issuer, "fleet", Duration.ofDays(days), Duration.ofDays(30), true);
    }

    @Test
    void aForgedOrMisdirectedOfferChangesNothing() {
        own.poll(List.of(
                sign(new TestIssuer.World().authority, self, 365),
                sign(world.authority, TestIssuer.newKey().publicKey(), 365)));
        assertFalse(own.isIssuer() || Files.exists(file));
        assertEquals("", troubles.reason(Trouble.DELEGATION));
    }

    @Test
    void neitherAReplayNorARemovedPermitWeakensADelegation() throws IOException {
        DelegationFile best = sign(world.authority, self, 365);
        DelegationFile stripped = new DelegationFile(best.delegation(), null);
        own.poll(List.of(stripped, best, stripped, sign(world.authority, self, 100)));
        assertEquals(best, DelegationFile.read(file));
        assertEquals(best, DelegationFile.decode(best.encode()));
    }

    @Test
    void theTroubleStartsAMonthAheadAndNamesTheCommand() throws IOException {
        own.poll(List.of(sign(world.authority, self, 365)));
        world.advanceDays(335);
        own.poll();
        assertEquals("", troubles.reason(Trouble.DELEGATION));
        world.advanceDays(1);
        own.poll();
        assertTrue(troubles.reason(Trouble.DELEGATION).contains("`murmur delegate --key authority.key` at any agent"));
        Files.delete(file);
        own.poll();
        assertNull(own.current());
        assertEquals("", troubles.reason(Trouble.DELEGATION));
    }

    @Test
    void anOfferIsSavedInTheDataDirectoryIfTheConfiguredFileCannotBeWritten() throws IOException {
        Path blocked = Files.createFile(file.resolveSibling("file")).resolve("delegation");
        DelegationFile offered = sign(world.authority, self, 365);
        new OwnDelegation(List.of(blocked), true, self, world.trust, troubles).poll(List.of(offered));
        assertTrue(troubles.reason(Trouble.DELEGATION).startsWith("cannot save the new delegation"));

        new OwnDelegation(List.of(blocked, file), true, self, world.trust, troubles).poll(List.of(offered));
        OwnDelegation restarted = new OwnDelegation(List.of(blocked, file), true, self, world.trust, troubles);
        restarted.poll();
        assertEquals(offered.delegation(), restarted.current());
    }
}
