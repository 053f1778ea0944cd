package io.murmur.sidecar.cli.base;

import io.murmur.sidecar.trust.access.TrustedCertificates;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.ConnectException;
import java.net.HttpRetryException;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.SocketException;
import java.net.URI;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLSocketFactory;
import org.jspecify.annotations.Nullable;

/**
 * HTTP or HTTPS over TCP. It uses {@link HttpURLConnection} because the JDK's newer client adds half a second to every
 * command's startup.
 */
final class HttpTransport implements ApiTransport {
    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(3);

    private final String base;
    private final String authorities;
    private @Nullable SSLSocketFactory sockets; // connections are reused only with the same factory

    /** @param authorities see {@link ApiTransport#to} */
    HttpTransport(String base, String authorities) {
        this.base = base;
        this.authorities = authorities;
    }

    @Override
    public Response send(Request request) throws IOException {
        HttpURLConnection connection = open(request);
        try {
            int status = connection.getResponseCode();
            InputStream body = status < 400 ? connection.getInputStream() : connection.getErrorStream();
            return new Response(
                    status, connection::getHeaderField, body == null ? InputStream.nullInputStream() : body);
        } catch (HttpRetryException e) {
            // In streaming mode the JDK throws on a 401, since it cannot resend the body.
            return new Response(e.responseCode(), _ -> null, InputStream.nullInputStream());
        }
    }

    private HttpURLConnection open(Request request) throws IOException {
        URI address = URI.create(base + request.path());
        if (authorities.isEmpty() && "https".equalsIgnoreCase(address.getScheme())) {
            TrustedCertificates.addSystemAuthorities();
        }
        if (address.getHost() == null
                || address.getPort() > 0xFFFF
                || !(address.toURL().openConnection(Proxy.NO_PROXY) instanceof HttpURLConnection connection)) {
            throw new IllegalArgumentException("invalid API address " + base);
        }
        if (!authorities.isEmpty() && connection instanceof HttpsURLConnection secure) {
            sockets = sockets == null ? trusting(Path.of(authorities)) : sockets;
            secure.setSSLSocketFactory(sockets);
        }
        connection.setRequestMethod(request.method());
        connection.setInstanceFollowRedirects(false);
        connection.setConnectTimeout((int) CONNECT_TIMEOUT.toMillis());
        connection.setReadTimeout((int) request.timeout().toMillis());
        request.headers().forEach(connection::setRequestProperty);
        byte[] body = request.body() == null ? new byte[0] : request.body().toArray();
        if (!request.method().equals("GET")) {
            connection.setDoOutput(true);
            connection.setFixedLengthStreamingMode(body.length); // streaming mode prevents automatic retries
        }
        try {
            connection.connect();
        } catch (SocketException | UnknownHostException e) {
            throw new ConnectException(e.getMessage());
        }
        if (connection.getDoOutput()) {
            try (OutputStream out = connection.getOutputStream()) {
                out.write(body);
            }
        }
        return connection;
    }

    private static SSLSocketFactory trusting(Path authorities) {
        try {
            return TrustedCertificates.fromFile(authorities).getSocketFactory();
        } catch (IOException | GeneralSecurityException e) {
            throw Failure.misuse("cannot load the CA certificates in " + authorities + ": " + e.getMessage());
        }
    }
}
