package io.murmur.sidecar.cli.admin;

import io.murmur.config.Sockets;
import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.sidecar.security.Envelope;
import io.murmur.sidecar.security.Keyring;
import io.murmur.sidecar.security.OwnerKey;
import io.murmur.sidecar.transport.EventLoops;
import java.security.SecureRandom;
import java.util.List;

/**
 * What an agent's start waits for longest and what needs no configuration: the system's sockets and the first use of each
 * cipher. Another core does it while the configuration is read. Nothing is kept of it but loaded code.
 */
public final class HeadStart implements Runnable {
    private static final int MTU = 1_200;

    /** Begins, and returns at once. */
    public static void begin() {
        Thread.ofPlatform().daemon().name("murmur-head-start").start(new HeadStart());
    }

    @Override
    public void run() {
        EventLoops.resolved(Sockets.AUTO);
        SecureRandom random = new SecureRandom();
        Keyring keyring = Keyring.of("", List.of(Keyring.generate(random)));
        Envelope.Terms terms = new Envelope.Terms(1, MTU, 1);
        byte[] sealed = new byte[MTU];
        int length =
                new Envelope(keyring, terms, random, () -> 0).seal(2, new byte[MTU], Envelope.STAMP_BYTES, 1, sealed);
        new Envelope(keyring, terms, random, () -> 0).open(sealed, 0, length);
        OwnerKey.generate(random, new Hasher()).seal(Hash.ZERO);
    }
}
