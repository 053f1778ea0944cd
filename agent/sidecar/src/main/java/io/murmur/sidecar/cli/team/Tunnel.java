package io.murmur.sidecar.cli.team;

import io.murmur.config.HostPort;
import io.murmur.protocol.wire.Bytes;
import io.murmur.protocol.wire.RecordWriter;
import io.murmur.sidecar.api.http.Json;
import io.murmur.sidecar.api.http.LocalUsers;
import io.murmur.sidecar.api.http.Problem;
import io.murmur.sidecar.api.http.ProblemKind;
import io.murmur.sidecar.feature.enrol.JoinToken;
import io.murmur.sidecar.os.process.Libc;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Serves the API on loopback for a team's job, by forwarding each connection to its gateway. Thread-safe. */
public final class Tunnel implements AutoCloseable {
    /** How long a new connection waits for a gateway. Half of a client's timeout. */
    private static final long HOLD_NANOS = TimeUnit.SECONDS.toNanos(5);

    private static final long POLL_MILLIS = 10;
    private static final int BACKLOG = 1_024;
    private static final int LINGER_MILLIS = 1_000;

    private final GatewayChoice gateways;
    private final ServerSocket local;
    private final LocalUsers users;

    /** A gateway paces a team's new connections by making each keep its permit for longer. */
    private final Semaphore opening = new Semaphore(4, true);

    /**
     * Starts to look for a gateway.
     *
     * @param more addresses to try besides the token's
     */
    public Tunnel(
            JoinToken token, String job, List<HostPort> more, Map<String, String> environment, Consumer<String> log)
            throws IOException {
        gateways = new GatewayChoice(token, job, more, new Dialer(environment), log);
        users = new LocalUsers(
                List.of(environment.getOrDefault("MURMUR_API_USERS", "").split("[,\\s]+", -1)));
        local = new ServerSocket(0, BACKLOG, InetAddress.getLoopbackAddress());
        daemon(gateways::run);
        daemon(() -> {
            while (!local.isClosed()) {
                try {
                    Socket client = local.accept();
                    daemon(() -> forward(client));
                } catch (IOException e) {
                    Thread.sleep(POLL_MILLIS); // closed, or out of descriptors for now
                }
            }
        });
    }

    @FunctionalInterface
    interface Task {
        void run() throws IOException, InterruptedException;
    }

    static void daemon(Task task) {
        Thread.ofPlatform().daemon().name("murmur-tunnel").start(() -> {
            try {
                task.run();
            } catch (IOException | InterruptedException e) {
                // The client sees a closed connection, and knows which of its requests it may repeat.
            }
        });
    }

    public InetSocketAddress address() {
        return (InetSocketAddress) local.getLocalSocketAddress();
    }

    /** Returns the address of the job's gateway, or null while it has none. */
    public @Nullable HostPort gateway() {
        GatewayLink link = gateways.current();
        return link == null ? null : link.address;
    }

    /** Returns why the job must end, if a gateway has said so. */
    public Optional<String> stop() {
        return Optional.of(gateways.stop()).filter(reason -> !reason.isEmpty());
    }

    public String trouble() {
        return "no gateway admits the job over TCP: " + gateways.trouble();
    }

    private void forward(Socket client) throws IOException, InterruptedException {
        try (client) {
            client.setTcpNoDelay(true);
            Problem refusal = Libc.MAC || users.others().contains("*")
                    ? null
                    : users.refusal(client.getRemoteSocketAddress(), client.getLocalSocketAddress());
            for (long endNanos = System.nanoTime() + HOLD_NANOS; refusal == null; Thread.sleep(POLL_MILLIS)) {
                GatewayLink link = gateways.current();
                boolean isPaced =
                        link != null && !opening.tryAcquire(endNanos - System.nanoTime(), TimeUnit.NANOSECONDS);
                if (link != null && !isPaced && forward(client, link)) {
                    return;
                }
                if (stop().isPresent()) {
                    refusal = Problem.of(ProblemKind.ROLE, "the job is stopped: " + gateways.stop());
                } else if (isPaced) {
                    refusal = Problem.of(
                            ProblemKind.TEAM_LIMIT,
                            "the team opens connections faster than its gateway takes them (gateway.requests)");
                } else if (System.nanoTime() - endNanos > 0) {
                    refusal = Problem.of(ProblemKind.NO_GATEWAY, trouble());
                }
            }
            byte[] body = Json.bytes(refusal);
            String head = "HTTP/1.1 " + refusal.status()
                    + " \r\nContent-Type: application/problem+json\r\nConnection: close\r\nContent-Length: "
                    + body.length + "\r\n\r\n";
            client.getOutputStream()
                    .write(new RecordWriter()
                            .bytes(Bytes.utf8(head))
                            .bytes(Bytes.of(body))
                            .toArray());
            client.shutdownOutput();
            client.setSoTimeout(LINGER_MILLIS); // unread input would reset the connection, and discard the response
            var _ = client.getInputStream().transferTo(OutputStream.nullOutputStream());
        }
    }

    /** Needs a permit for opening. Returns false if the gateway took no connection, so that nothing was sent. */
    private boolean forward(Socket client, GatewayLink link) throws IOException, InterruptedException {
        GatewayLink.Connection gateway;
        try {
            gateway = link.open();
        } catch (IOException e) {
            opening.release();
            return false;
        }
        CompletableFuture.delayedExecutor(gateway.pauseMillis(), TimeUnit.MILLISECONDS, Runnable::run)
                .execute(opening::release);
        CountDownLatch sent = new CountDownLatch(1);
        daemon(() -> {
            try {
                var _ = client.getInputStream().transferTo(gateway.tls().getOutputStream());
            } catch (IOException e) {
                // After the gateway's end, what it has sent must still be delivered.
                var _ = client.getInputStream().transferTo(OutputStream.nullOutputStream());
            } finally {
                link.release(gateway.plain());
                sent.countDown();
            }
        });
        try {
            var _ = gateway.tls().getInputStream().transferTo(client.getOutputStream());
            client.shutdownOutput();
            var _ = sent.await(LINGER_MILLIS, TimeUnit.MILLISECONDS);
        } finally {
            link.release(gateway.plain());
        }
        return true;
    }

    @Override
    public void close() {
        GatewayLink.closeQuietly(local);
        gateways.close();
    }
}
