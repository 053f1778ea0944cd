package io.murmur.sidecar.fleet;

import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.Locale;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/** Synthetic agents that export metrics to a Collector, each on its own connection and at its own offset. */
final class Fleet implements AutoCloseable {
    private static final int TIMEOUT_MILLIS = 10_000; // as in an agent's exporter

    private final InetSocketAddress collector;
    private final Payload payload;
    private final Agent[] agents;
    private final long intervalNanos;
    private final ExecutorService exports = Executors.newVirtualThreadPerTaskExecutor();
    private final Thread scheduler =
            Thread.ofPlatform().daemon().name("scheduler").unstarted(this::run);
    private final AtomicLong accepted = new AtomicLong();
    private final AtomicLong rejected = new AtomicLong();
    private final AtomicLong failed = new AtomicLong();
    private final AtomicLong slowestNanos = new AtomicLong();
    private volatile boolean closed;

    /**
     * Starts exporting.
     *
     * @param collector the Collector's OTLP/HTTP address
     * @param payload what each agent exports
     */
    Fleet(InetSocketAddress collector, int agents, Payload payload, Duration interval) {
        this.collector = collector;
        this.payload = payload;
        this.agents = new Agent[agents];
        this.intervalNanos = interval.toNanos();
        for (int i = 0; i < agents; i++) {
            this.agents[i] = new Agent(i);
        }
        scheduler.start();
    }

    /** Schedules one export per agent per interval, spread evenly. */
    private void run() {
        long start = System.nanoTime();
        for (long turn = 0; !closed; turn++) {
            long due = start + turn * intervalNanos / agents.length;
            while (due - System.nanoTime() > 0 && !closed) {
                LockSupport.parkNanos(due - System.nanoTime());
            }
            if (!closed) {
                exports.execute(agents[(int) (turn % agents.length)]::export);
            }
        }
    }

    /** Returns the export outcomes since the previous call, and resets them. */
    Outcome drainOutcome() {
        return new Outcome(
                accepted.getAndSet(0),
                rejected.getAndSet(0),
                failed.getAndSet(0),
                Duration.ofNanos(slowestNanos.getAndSet(0)));
    }

    /**
     * Export outcomes.
     *
     * @param rejected exports whose response status was not 200
     * @param failed exports without a response, or skipped because the previous one was still in progress
     */
    record Outcome(long accepted, long rejected, long failed, Duration slowest) {}

    @Override
    public void close() {
        closed = true;
        LockSupport.unpark(scheduler);
        exports.shutdownNow();
        for (Agent agent : agents) {
            agent.disconnect();
        }
    }

    /** Reuses its connection, as OpenTelemetry's exporter does. */
    private final class Agent {
        private final int number;
        private final AtomicLong exported = new AtomicLong();
        private volatile boolean busy;
        private volatile @Nullable Socket connection;

        Agent(int number) {
            this.number = number;
        }

        void export() {
            if (busy) {
                failed.incrementAndGet();
                return;
            }
            busy = true;
            long start = System.nanoTime();
            try {
                (send() == 200 ? accepted : rejected).incrementAndGet();
                slowestNanos.accumulateAndGet(System.nanoTime() - start, Math::max);
            } catch (IOException noResponse) {
                disconnect();
                failed.incrementAndGet();
            } finally {
                busy = false;
            }
        }

        private int send() throws IOException {
            byte[] request = payload.of(number, exported.incrementAndGet());
            Socket open = connection;
            if (open != null) {
                try {
                    return roundTrip(open, request);
                } catch (IOException closedMeanwhile) {
                    disconnect();
                }
            }
            open = new Socket();
            connection = open;
            open.setSoTimeout(TIMEOUT_MILLIS);
            open.setTcpNoDelay(true);
            open.connect(collector, TIMEOUT_MILLIS);
            return roundTrip(open, request);
        }

        private static int roundTrip(Socket open, byte[] request) throws IOException {
            open.getOutputStream().write(request);
            InputStream response = new BufferedInputStream(open.getInputStream(), 512);
            int status = Integer.parseInt(line(response).split(" ", 3)[1]);
            int length = 0;
            for (String header = line(response); !header.isEmpty(); header = line(response)) {
                if (header.toLowerCase(Locale.ROOT).startsWith("content-length:")) {
                    length = Integer.parseInt(
                            header.substring("content-length:".length()).strip());
                }
            }
            response.skipNBytes(length);
            return status;
        }

        private static String line(InputStream response) throws IOException {
            StringBuilder line = new StringBuilder();
            for (int next = response.read(); next != '\n'; next = response.read()) {
                if (next < 0) {
                    throw new EOFException();
                }
                line.append((char) next);
            }
            return line.toString().strip();
        }

        void disconnect() {
            Socket open = connection;
            connection = null;
            if (open != null) {
                try {
                    open.close();
                } catch (IOException gone) {
                    // the socket is being discarded
                }
            }
        }
    }
}
