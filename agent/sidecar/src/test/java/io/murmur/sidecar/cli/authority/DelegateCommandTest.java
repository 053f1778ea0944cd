package io.murmur.sidecar.cli.authority;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.protocol.merkle.Hasher;
import io.murmur.sidecar.cli.base.Failure;
import io.murmur.sidecar.testing.CommandRun;
import io.murmur.sidecar.trust.authority.Delegation;
import io.murmur.sidecar.trust.authority.PassportRequest;
import io.murmur.sidecar.trust.authority.SwarmFile;
import io.murmur.sidecar.trust.security.OwnerKey;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The authority delegates using only files. */
class DelegateCommandTest {
    private final Path folder;

    DelegateCommandTest(@TempDir Path folder) {
        this.folder = folder;
        CommandRun.succeed("ca", "init", "--out=" + folder);
    }

    private String request(String name) throws IOException {
        return PassportRequest.of(OwnerKey.generate(new SecureRandom(), new Hasher()), name)
                .write(folder)
                .toString();
    }

    private CommandRun delegate(String first, String second) {
        return CommandRun.of("ca", "delegate", "--key=" + folder.resolve("authority.key"), first, second);
    }

    @Test
    void aRenewedDelegationKeepsItsPrincipal() throws IOException {
        String request = request("ada");
        delegate(request, "--principal=ops").assertSuccess();
        delegate(request, "--passport-days=14").assertSuccess();
        Delegation renewed = SwarmFile.DELEGATION.read(folder.resolve("ada.delegation"));
        assertEquals("ops", renewed.principal());
        assertEquals(Duration.ofDays(14).toMillis(), renewed.lifetimeMillis());
    }

    @Test
    void badInputLeavesNothingHalfDone() throws IOException {
        String ada = request("ada");
        assertEquals(Failure.MISUSE, delegate(ada, "--days=366").code());
        assertEquals(Failure.MISUSE, delegate(ada, "--passport-days=13").code());
        delegate(request("bob"), "--days=1").assertSuccess();
        assertTrue(delegate(ada, request("bob")).err().contains("is the delegation of another agent"));
        assertFalse(Files.exists(folder.resolve("ada.delegation")));
    }
}
