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
                String other = "echo" + (1 - agent);
                for (int caller = 0; caller < CALLERS; caller++) {
                    callers.execute(() -> call(calls, other, endNanos));
                }
            }
        }
        System.exit(0);
    }

    private static void call(SwarmCalls calls, String service, long endNanos) {
        while (System.nanoTime() - endNanos < 0) {
            try {
                calls.call(service, new byte[1_024]);
            } catch (MurmurException e) {
                // the worker may not have started yet
            }
        }
    }
}
