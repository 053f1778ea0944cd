package io.murmur.sidecar.trust.access;

import io.murmur.sidecar.os.health.Trouble;
import io.murmur.sidecar.os.health.Troubles;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import java.io.IOException;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;

/** The API's TLS certificate, reloaded when its files are renewed. */
public final class ServerCertificate {
    /** How long before expiry to warn, or a fifth of the certificate's lifetime if that is shorter. */
    private static final Duration WARNING_MAX = Duration.ofDays(7);

    private static final int WARNING_DIVISOR = 5;

    private final String file;
    private final ReloadableFiles<Loaded> files;
    private final Troubles troubles;
    private final InstantSource clock;

    private record Loaded(SslContext context, Instant warnFrom, Instant expiry) {}

    private ServerCertificate(String file, ReloadableFiles<Loaded> files, Troubles troubles, InstantSource clock) {
        this.file = file;
        this.files = files;
        this.troubles = troubles;
        this.clock = clock;
    }

    /**
     * Loads a certificate chain and its private key.
     *
     * @throws IllegalArgumentException if either file is invalid
     */
    public static ServerCertificate of(String file, String key, Troubles troubles, InstantSource clock) {
        Path certificate = Path.of(file);
        Path privateKey = Path.of(key);
        try {
            ReloadableFiles<Loaded> files = new ReloadableFiles<>(
                    List.of(certificate, privateKey), () -> read(PemFiles.pair(certificate, privateKey)));
            return new ServerCertificate(file, files, troubles, clock);
        } catch (IOException e) {
            throw new IllegalArgumentException("api.certificate: " + e.getMessage(), e);
        }
    }

    private static Loaded read(PemFiles.Pair pair) throws IOException {
        X509Certificate leaf = pair.chain().getFirst();
        Instant expiry = leaf.getNotAfter().toInstant();
        Duration warning =
                Duration.between(leaf.getNotBefore().toInstant(), expiry).dividedBy(WARNING_DIVISOR);
        SslContext context = SslContextBuilder.forServer(pair.key(), pair.chain())
                .sslProvider(SslProvider.JDK)
                .build();
        return new Loaded(context, expiry.minus(warning.compareTo(WARNING_MAX) < 0 ? warning : WARNING_MAX), expiry);
    }

    /** Returns the context for new connections. Thread-safe. */
    public SslContext context() {
        return files.current().context;
    }

    /** Reloads changed files, and reports a trouble if they are invalid or the certificate is about to expire. */
    public void poll() {
        String error = files.poll();
        Loaded active = files.current();
        if (!error.isEmpty()) {
            troubles.raise(Trouble.CERTIFICATE, error + ". The API uses its previous certificate until this is fixed");
        } else if (clock.instant().isBefore(active.warnFrom)) {
            troubles.clear(Trouble.CERTIFICATE, "the API's certificate " + file + " is valid again");
        } else {
            String when = clock.instant().isBefore(active.expiry) ? " expires at " : " expired at ";
            troubles.raise(Trouble.CERTIFICATE, "the API's certificate" + when + active.expiry + ": replace " + file);
        }
    }
}
