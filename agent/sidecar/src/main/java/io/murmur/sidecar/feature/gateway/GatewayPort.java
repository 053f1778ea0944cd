package io.murmur.sidecar.feature.gateway;

import io.murmur.protocol.wire.Bytes;
import io.murmur.sidecar.api.http.GatewayServer;
import io.murmur.sidecar.api.http.Paces;
import io.murmur.sidecar.feature.admission.PassportAdmission;
import io.murmur.sidecar.feature.call.Workers;
import io.murmur.sidecar.feature.enrol.TeamTokens;
import io.murmur.sidecar.trust.security.OwnerKey;
import io.netty.channel.Channel;
import io.netty.handler.ssl.SslHandler;
import java.net.InetSocketAddress;
import java.util.Objects;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Consumer;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/** A gateway's TLS listener. Thread-safe. */
public final class GatewayPort implements AutoCloseable {
    final ConnectedJobs jobs;
    final MemberPasses passes;

    /** A handshake takes as long as dozens of requests, which must not wait for it. */
    private final ExecutorService handshakes = Executors.newSingleThreadExecutor(
            Thread.ofPlatform().daemon().name("murmur-handshakes").factory());

    private final OwnerKey owner;
    private final PassportAdmission admission;
    private volatile @Nullable GatewayServer server;

    /** Made on first use, because most agents with a ledger never get a connection here. */
    private @Nullable GatewayCertificate certificate;

    /** Binds the port. */
    @FunctionalInterface
    public interface Opener {
        GatewayServer open(InetSocketAddress at, Consumer<Channel> greeter) throws InterruptedException;
    }

    public GatewayPort(OwnerKey owner, PassportAdmission admission, TeamTokens tokens, Workers workers, Paces paces) {
        this.owner = owner;
        this.admission = admission;
        this.passes = new MemberPasses(id -> admission.revocations().get(id) != null);
        this.jobs =
                new ConnectedJobs(tokens, workers, paces, passes, this::tlsKey, () -> Objects.requireNonNull(server));
    }

    /** @throws IllegalArgumentException if the address is in use */
    void open(Opener opener, InetSocketAddress at) throws InterruptedException {
        server = opener.open(at, this::greet);
    }

    boolean isOpen() {
        return server != null;
    }

    Bytes tlsKey() {
        return certificate().tlsKey;
    }

    private synchronized GatewayCertificate certificate() {
        if (certificate == null) {
            certificate = new GatewayCertificate(owner, admission);
        }
        return certificate;
    }

    private void greet(Channel connection) {
        try {
            SslHandler tls = certificate().context().newHandler(connection.alloc(), handshakes);
            connection.pipeline().addLast(tls, new LoginHandler(jobs));
            jobs.greet(connection);
        } catch (SSLException e) {
            throw new IllegalStateException("cannot serve TLS", e);
        }
    }

    @Override
    public void close() {
        GatewayServer open = server;
        if (open != null) {
            open.close();
        }
        handshakes.shutdownNow();
    }
}
