package io.murmur.sidecar.cli.team;

import io.murmur.config.HostPort;
import io.murmur.ledger.format.DerivedCertificate;
import io.murmur.protocol.wire.Bytes;
import io.murmur.sidecar.feature.gateway.GatewayCertificate;
import io.murmur.sidecar.feature.gateway.Login;
import io.murmur.sidecar.feature.gateway.Verdict;
import java.io.Closeable;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.OutputStream;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSocket;
import org.jspecify.annotations.Nullable;

/** A job's stay at one gateway: its control connection, and the connections that it carries there. Thread-safe. */
final class GatewayLink implements AutoCloseable {

    /** Behind a load balancer, a connection may reach another gateway. */
    private static final int ATTEMPTS_MAX = 32;

    private static final Verdict NONE = new Verdict(Verdict.Kind.LATER, "it has not responded", Bytes.NONE, List.of());

    final HostPort address;
    private final Dialer dialer;
    private final SSLContext tls;
    private final Set<Socket> sockets = ConcurrentHashMap.newKeySet();
    private volatile HostPort pinned;
    private volatile Bytes tlsKey = Bytes.NONE;
    private volatile Verdict verdict = NONE;
    private volatile long heardNanos = System.nanoTime();
    private volatile @Nullable OutputStream responses;
    private volatile int response;
    private volatile boolean closed;

    GatewayLink(HostPort address, Dialer dialer, SSLContext tls) {
        this.address = address;
        this.pinned = address;
        this.dialer = dialer;
        this.tls = tls;
    }

    /**
     * Logs in, and follows the verdicts until the connection ends.
     *
     * @param login makes the login for the gateway's TLS key
     * @param onVerdict runs after each one, and at the end
     */
    void run(Function<Bytes, Login> login, Runnable onVerdict) {
        Socket plain = new Socket();
        try {
            pinned = dialer.pin(address);
            SSLSocket control = handshake(plain);
            tlsKey = keyOf(control);
            OutputStream out = control.getOutputStream();
            out.write(login.apply(tlsKey).encode());
            responses = out;
            DataInputStream in = new DataInputStream(control.getInputStream());
            do {
                verdict = Verdict.read(in);
                heardNanos = System.nanoTime();
                control.setSoTimeout(0); // a gateway that was only paused still has the job's locks and calls
                onVerdict.run();
                out.write(response);
            } while (verdict.admits() || verdict.kind() == Verdict.Kind.GO);
        } catch (IOException e) {
            if (verdict.admits() || verdict.equals(NONE)) {
                verdict = new Verdict(Verdict.Kind.LATER, describe(e), Bytes.NONE, List.of());
            }
        } finally {
            closed = true;
            release(plain); // the others may still have responses to deliver
            onVerdict.run();
        }
    }

    static String describe(IOException e) {
        return switch (e) {
            case EOFException _ -> "it closed the connection";
            case UnknownHostException _ -> "the name is unknown";
            case SocketTimeoutException _ -> "no response within " + Dialer.TIMEOUT_MILLIS / 1_000 + " s";
            case SSLException _
            when e.getCause() instanceof CertificateException refused -> String.valueOf(refused.getMessage());
            default -> String.valueOf(e.getMessage());
        };
    }

    private SSLSocket handshake(Socket plain) throws IOException {
        sockets.add(plain);
        if (closed) {
            throw new EOFException();
        }
        dialer.connect(plain, address, pinned);
        SSLSocket socket = (SSLSocket) tls.getSocketFactory().createSocket(plain, address.host(), address.port(), true);
        socket.setEnabledProtocols(new String[] {GatewayCertificate.PROTOCOL});
        socket.startHandshake();
        return socket;
    }

    private static Bytes keyOf(SSLSocket socket) throws IOException {
        return DerivedCertificate.publicKeyOf(
                (X509Certificate) socket.getSession().getPeerCertificates()[0]);
    }

    /** A connection for HTTP. Closing its plain socket ends it without waiting for a writer. */
    record Connection(SSLSocket tls, Socket plain, int pauseMillis) {}

    /** Opens a connection that the gateway has accepted. It must be {@linkplain #release released}. */
    Connection open() throws IOException {
        for (int attempt = 0; attempt < ATTEMPTS_MAX; attempt++) {
            Socket plain = new Socket();
            try {
                SSLSocket socket = handshake(plain);
                if (keyOf(socket).equals(tlsKey)) {
                    socket.getOutputStream().write(new Login.Data(verdict.ticket()).encode());
                    // A request that went ahead of this byte would have an unknown outcome if the job has just moved.
                    int pause = new DataInputStream(socket.getInputStream()).readUnsignedByte();
                    socket.setSoTimeout(0);
                    return new Connection(socket, plain, pause * Verdict.PAUSE_MILLIS);
                }
                socket.getSession().invalidate();
                release(plain);
            } catch (IOException e) {
                release(plain);
                throw e;
            }
        }
        throw new IOException("it leads to other gateways than before");
    }

    void release(Socket plain) {
        sockets.remove(plain);
        closeQuietly(plain);
    }

    static void closeQuietly(Closeable socket) {
        try {
            socket.close();
        } catch (IOException e) {
            // it is closed all the same
        }
    }

    /** Notifies the gateway that another has admitted the job. */
    void ready() {
        response = Verdict.READY;
        try {
            Objects.requireNonNull(responses).write(Verdict.READY);
        } catch (IOException e) {
            close();
        }
    }

    Verdict verdict() {
        return verdict;
    }

    Bytes tlsKey() {
        return tlsKey;
    }

    boolean admits() {
        return !closed && verdict.admits();
    }

    boolean hasEnded() {
        return closed;
    }

    boolean isSilent() {
        return untilSilentMillis() <= 0;
    }

    long untilSilentMillis() {
        return Verdict.SILENCE.minusNanos(System.nanoTime() - heardNanos).toMillis();
    }

    @Override
    public void close() {
        closed = true;
        sockets.forEach(this::release);
    }
}
