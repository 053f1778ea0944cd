package io.murmur.embedded;

import java.io.FileDescriptor;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.util.Objects;
import java.util.concurrent.ForkJoinPool;

/** Uses an agent's API in a JVM that runs no further virtual thread. */
final class BusyApplication {
    private BusyApplication() {}

    public static void main(String[] arguments) throws Exception {
        // one more than there are carriers and threads in the common pool
        for (int i = 0; i <= Runtime.getRuntime().availableProcessors(); i++) {
            Thread.startVirtualThread(BusyApplication::occupy);
            ForkJoinPool.commonPool().execute(BusyApplication::occupy);
        }
        try (EmbeddedAgent agent = EmbeddedAgent.builder()
                        .bind("127.0.0.1:0")
                        .key(EmbeddedAgent.newKey())
                        .set("api.enabled", "true")
                        .set("api.bind", "127.0.0.1:0")
                        .start();
                InputStream members = URI.create("http://127.0.0.1:"
                                + Objects.requireNonNull(agent.api()).getPort() + "/v1/members")
                        .toURL()
                        .openStream()) {
            var _ = members.readAllBytes();
        }
    }

    /** Blocks in native code, which keeps the carrier as a computation does, but takes no processor. */
    private static void occupy() {
        try {
            var _ = new FileInputStream(FileDescriptor.in).read();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
