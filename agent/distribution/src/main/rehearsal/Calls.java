import io.murmur.client.IncomingCall;
import io.murmur.client.MurmurClient;
import io.murmur.client.MurmurException;
import io.murmur.client.SwarmCalls;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/**
 * The calls of a training run. Each of two agents has a worker, and callers of the other's.
 *
 * <p>Usage: Calls SECONDS URL URL
 */
final class Calls {
    private static final int CALLERS = 16;

    private Calls() {}

    static void main(String[] words) {
        long endNanos = System.nanoTime() + Long.parseLong(words[0]) * 1_000_000_000;
        try (ExecutorService callers = Executors.newCachedThreadPool()) {
            for (int agent = 0; agent < 2; agent++) {
                SwarmCalls calls = MurmurClient.at(words[1 + agent]).calls();
                calls.serve("echo" + agent, Map.of(), 2 * CALLERS, IncomingCall::body);
                calls.serveStream("parts" + agent, Map.of(), 1, Calls::repeat);
                String source = "parts" + (1 - agent);
                Runnable stream = () -> calls.waiting().stream(source, "token").forEach(_ -> {});
                callers.execute(() -> until(endNanos, stream));
                String other = "echo" + (1 - agent);
                for (int caller = 0; caller < CALLERS; caller++) {
                    callers.execute(() -> until(endNanos, () -> calls.call(other, new byte[1_024])));
                }
            }
        }
        System.exit(0);
    }

    private static void repeat(IncomingCall call, SwarmCalls.Parts parts) throws InterruptedException {
        for (int part = 0; part < 100; part++) {
            parts.send(call.body());
            Thread.sleep(1);
        }
    }

    private static void until(long endNanos, Runnable call) {
        while (System.nanoTime() - endNanos < 0) {
            try {
                call.run();
            } catch (MurmurException e) {
                // the worker may not have started yet
            }
        }
    }
}
