package io.murmur.sidecar.host.node;

import io.murmur.protocol.host.Toolkit;
import io.murmur.protocol.state.State;
import io.murmur.protocol.state.Verdict;
import io.murmur.protocol.wire.DatagramPeek;
import io.murmur.protocol.wire.DatagramReader;
import io.murmur.protocol.wire.Message;
import io.murmur.sidecar.trust.security.SealVerifier;
import io.murmur.sidecar.trust.security.SignedHash;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/**
 * Verifies the signatures of a burst off the event loop. It only fills the verifier's cache: the kernel still checks
 * every entry before it merges it. The thread exists only during bursts.
 */
final class SealWorker {
    /** Fewer signatures take less time than handing them to another thread and back. */
    private static final int SIGNATURES_MIN = 4;

    private static final int IDLE_SECONDS = 5;
    private static final CompletableFuture<Void> DONE = CompletableFuture.completedFuture(null);

    private final ThreadPoolExecutor thread = new ThreadPoolExecutor(
            0,
            1,
            IDLE_SECONDS,
            TimeUnit.SECONDS,
            new LinkedBlockingQueue<>(), // at most one job, because DeferredWork waits for each
            Thread.ofPlatform().daemon().name("murmur-seals").factory());

    /** Starts verifying the entries of these datagrams that a state lacks. Runs on the event loop, between inputs. */
    CompletableFuture<Void> verify(List<byte[]> datagrams, State state, Toolkit tools) {
        if (datagrams.size() == 1 || !(tools.verifier() instanceof SealVerifier verifier)) {
            return DONE;
        }
        List<SignedHash> signatures = new ArrayList<>();
        DatagramReader reader = tools.reader();
        for (byte[] datagram : datagrams) {
            // decoding a run twice costs more than its one signature
            if (!DatagramPeek.startsWithRun(datagram)
                    && reader.read(datagram, 0, datagram.length) == null
                    && reader.hasUpdates()) {
                collect(reader, state, verifier, signatures);
            }
        }
        return signatures.size() < SIGNATURES_MIN
                ? DONE
                : CompletableFuture.runAsync(() -> signatures.forEach(SignedHash::isValid), thread);
    }

    private static void collect(DatagramReader datagram, State state, SealVerifier verifier, List<SignedHash> into) {
        for (int i = 0; i < datagram.size(); i++) {
            if (datagram.message(i) instanceof Message.Push push && state.judge(push.entry()) == Verdict.FRESH) {
                SignedHash signature = verifier.expect(push.entry());
                if (signature != null) {
                    into.add(signature);
                }
            }
        }
    }

    void stop() {
        thread.shutdown();
    }
}
