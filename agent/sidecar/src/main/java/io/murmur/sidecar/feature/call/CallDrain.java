package io.murmur.sidecar.feature.call;

import io.murmur.protocol.call.Calls;
import io.murmur.sidecar.host.node.Node;
import java.lang.System.Logger.Level;
import java.util.function.BooleanSupplier;

/** Finishes the running calls of an agent that stops, within {@code api.drain}. */
record CallDrain(Node node, OpenCalls calls, Workers workers) {
    private static final long POLL_MILLIS = 20;

    void run() {
        var bound = node.config().api().drain();
        long endNanos = node.nowNanos() + bound.nanos();
        workers.stop();
        if (running() > 0) {
            log(Level.INFO, "waiting up to " + bound + " (api.drain) for open calls: " + running());
        }
        await(() -> workers.running() == 0, endNanos);
        calls.stop(); // not earlier, because a worker may need calls of its own to finish
        await(() -> running() == 0 && !calls.commands().ask(Calls::isDelivering), endNanos);
        if (running() > 0) {
            log(Level.WARNING, "ending the calls that did not finish within api.drain: " + running());
        }
        workers.closeAll();
        calls.cancelAll();
    }

    private int running() {
        return workers.running() + calls.count();
    }

    private void await(BooleanSupplier done, long endNanos) {
        try {
            while (node.running() && node.nowNanos() < endNanos && !done.getAsBoolean()) {
                Thread.sleep(POLL_MILLIS);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private static void log(Level level, String line) {
        System.getLogger(CallDrain.class.getName()).log(level, line);
    }
}
