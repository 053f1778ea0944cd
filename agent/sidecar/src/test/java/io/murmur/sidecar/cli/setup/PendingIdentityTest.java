package io.murmur.sidecar.cli.setup;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.murmur.protocol.wire.Bytes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PendingIdentityTest {
    private static final String SECRET = "9d61b19deffd5a60ba844af492ec2cc44449c5697b326919703bac031cae7f60";
    private static final String PUBLIC = "d75a980182b10ab7d54bfed3c964073a0ee172f3daa62325af021a68f707511a";

    @Test
    void theFileIsARawEd25519Secret(@TempDir Path folder) throws IOException {
        Files.write(folder.resolve("joining.key"), HexFormat.of().parseHex(SECRET));
        PendingIdentity identity = new PendingIdentity(Home.in(folder));
        assertEquals(Bytes.of(HexFormat.of().parseHex(PUBLIC)), identity.key().publicKey());
    }
}
