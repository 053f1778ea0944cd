package io.murmur.sidecar.feature.gateway;

import io.murmur.protocol.wire.Bytes;
import io.murmur.sidecar.api.http.GatewayServer;
import io.murmur.sidecar.api.http.RemoteJob;
import io.murmur.sidecar.feature.call.Workers;
import io.murmur.sidecar.os.transport.Addresses;
import io.murmur.sidecar.trust.access.Caller;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;

/** A job at this gateway: its control connection, and the others. Changes only on their event loop. */
public final class ConnectedJob implements RemoteJob {
    private static final System.Logger LOG = System.getLogger(ConnectedJob.class.getName());

    /** A sandbox that vanishes closes no connection, and its workers would swallow calls. */
    private static final int UNANSWERED_MAX = 10;

    private static final long MOVING_POLL_MILLIS = 20;
    /** A little less than the silence after which a tunnel moves. */
    static final long LEASE_NANOS = Verdict.SILENCE.minusMillis(500).toNanos();

    final Channel control;
    final Bytes ticket;
    private final Caller caller;
    private final long token;
    private final boolean moved;
    private final Workers workers;
    private final Consumer<Runnable> later;
    private final String address;
    private final long sinceMillis = System.currentTimeMillis();
    private final long sinceNanos = System.nanoTime();
    private final Set<Channel> connections = ConcurrentHashMap.newKeySet();
    private volatile Stage stage = Stage.HERE;
    private int unanswered;
    /** When the first verdict without a response was sent. */
    private long askedNanos;
    /** When a verdict was sent that the tunnel has responded to. It cannot have found this gateway silent since. */
    private volatile long confirmedNanos = sinceNanos;

    private enum Stage {
        HERE,
        /** Another gateway has admitted it, but a worker still needs new connections here to respond to its calls. */
        MOVING,
        /** Only its last requests and calls are still here. */
        GONE
    }

    /** @param later runs a task once this gateway has heard of all writes until now */
    ConnectedJob(
            Channel control,
            Bytes ticket,
            Caller caller,
            Login.Control login,
            Workers workers,
            Consumer<Runnable> later) {
        this.control = control;
        this.ticket = ticket;
        this.caller = caller;
        this.token = login.token();
        this.moved = login.moved();
        this.workers = workers;
        this.later = later;
        this.address = Addresses.text((InetSocketAddress) control.remoteAddress());
        LOG.log(System.Logger.Level.INFO, "the job {0} has connected from {1}", caller.name(), address);
        var _ = control.closeFuture().addListener(_ -> {
            LOG.log(
                    System.Logger.Level.INFO,
                    "the job {0} has {1}",
                    caller.name(),
                    isMoving() ? "moved" : "disconnected");
            closeConnections();
        });
    }

    public Caller caller() {
        return caller;
    }

    public long token() {
        return token;
    }

    public String address() {
        return address;
    }

    public long sinceMillis() {
        return sinceMillis;
    }

    public int connections() {
        return 1 + connections.size();
    }

    @Override
    public boolean isMoving() {
        return stage != Stage.HERE;
    }

    @Override
    public boolean mayHaveBeenElsewhere(Duration within) {
        return stage == Stage.GONE || (moved && System.nanoTime() - sinceNanos < within.toNanos());
    }

    @Override
    public boolean isPresent() {
        return System.nanoTime() - confirmedNanos < LEASE_NANOS;
    }

    @Override
    public boolean awaitPresence() {
        long endNanos = System.nanoTime() + LEASE_NANOS;
        while (!isPresent() && control.isActive() && System.nanoTime() - endNanos < 0) {
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(MOVING_POLL_MILLIS));
        }
        return isPresent();
    }

    @Override
    public void whenEnded(Runnable task) {
        if (isPresent()) {
            task.run();
        } else {
            later.accept(task);
        }
    }

    void add(Channel connection) {
        connections.add(connection);
        var _ = connection.closeFuture().addListener(_ -> connections.remove(connection));
        if (stage == Stage.GONE) {
            GatewayServer.retire(connection);
        }
    }

    /** Sends the periodic verdict. */
    void send(Stance stance) {
        askedNanos = unanswered == 0 ? System.nanoTime() : askedNanos;
        if (++unanswered > UNANSWERED_MAX || (stage == Stage.GONE && connections.isEmpty())) {
            var _ = control.close();
        } else {
            write(stance);
        }
    }

    private void write(Stance stance) {
        Verdict verdict = new Verdict(
                stage == Stage.GONE ? Verdict.Kind.GO : stance.kind(), stance.reason(), ticket, stance.gateways());
        var _ = control.writeAndFlush(Unpooled.wrappedBuffer(verdict.encode()));
    }

    /** Handles the tunnel's response to a verdict. */
    void onResponse(int response, Stance stance) {
        confirmedNanos = unanswered > 0 ? askedNanos : confirmedNanos;
        unanswered = 0;
        if (response == Verdict.READY && stage == Stage.HERE) {
            stage = Stage.MOVING;
            goOnceIdle(stance, System.nanoTime() + stance.grace().toNanos());
        }
    }

    private void goOnceIdle(Stance stance, long endNanos) {
        if (control.isActive() && (workers.move(caller) || System.nanoTime() - endNanos > 0)) {
            stage = Stage.GONE;
            write(stance);
            connections.forEach(GatewayServer::retire);
        } else if (control.isActive()) {
            var _ = control.eventLoop()
                    .schedule(() -> goOnceIdle(stance, endNanos), MOVING_POLL_MILLIS, TimeUnit.MILLISECONDS);
        }
    }

    /** Ends the job here, whether or not its tunnel obeys. Thread-safe. */
    public void stop(String reason) {
        LOG.log(System.Logger.Level.INFO, "stopping the job {0}: {1}", caller.name(), reason);
        LoginHandler.refuse(control, new Verdict(Verdict.Kind.STOP, reason, Bytes.NONE, List.of()));
        closeConnections();
    }

    private void closeConnections() {
        for (Channel connection : connections) {
            var _ = connection.close();
        }
    }
}
