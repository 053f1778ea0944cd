package io.murmur.client;

import io.murmur.client.common.Watch;
import io.murmur.client.internal.Request;
import io.murmur.client.lock.HeldLock;
import io.murmur.client.lock.LockState;
import java.io.FileDescriptor;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ForkJoinPool;

/** Holds a lock in a JVM that runs no further virtual thread. Its arguments are an API and a name. */
final class BusyApplication {
    private BusyApplication() {}

    public static void main(String[] arguments) {
        // one more than there are carriers and threads in the common pool
        for (int i = 0; i <= Runtime.getRuntime().availableProcessors(); i++) {
            Thread.startVirtualThread(BusyApplication::occupy);
            ForkJoinPool.commonPool().execute(BusyApplication::occupy);
        }
        MurmurClient client = MurmurClient.at(arguments[0]);
        var _ = client.locks().get(arguments[1]); // a JVM's first request is slow, and would use up the lease
        HeldLock lock = client.locks().withTtl(Duration.ofSeconds(6)).acquire(arguments[1]);
        CompletableFuture<String> lost = new CompletableFuture<>();
        lock.onLoss(lost::complete);
        try (Watch<LockState> watch = client.locks().watch(arguments[1])) {
            var _ = watch.iterator().next();
        }
        if (client.locks().tryAcquire(arguments[1], Duration.ofSeconds(5)).isPresent()) {
            throw new AssertionError("the lock has two holders");
        }
        lock.check();
        AgentRequests.to(arguments[0]).send(Request.delete("sessions", lock.session()));
        System.out.println(lost.join());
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
