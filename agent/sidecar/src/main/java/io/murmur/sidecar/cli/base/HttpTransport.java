package io.murmur.sidecar.cli.base;

import io.murmur.sidecar.access.TrustedCertificates;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.HttpRetryException;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLSocketFactory;

/**
 * Asks agents over TCP, with or without TLS. The JDK has a newer client, but that one takes half a second to start, and people
 * type these commands all day.
 */
final class HttpTransport implements ApiTransport {
    private static final Duration CONNECT_PATIENCE = Duration.ofSeconds(3);

    private final String base;
    private final String authorities;

    /** @param authorities see {@link ApiTransport#to} */
    HttpTransport(String base, String authorities) {
        this.base = base;
        this.authorities = authorities;
    }

    @Override
    public Response ask(Request question) throws IOException {
        HttpURLConnection connection = open(question);
        try {
            int status = connection.getResponseCode();
            String tag = connection.getHeaderField("ETag");
            InputStream body = status < 400 ? connection.getInputStream() : connection.getErrorStream();
            return new Response(status, tag == null ? "" : tag, body == null ? InputStream.nullInputStream() : body);
        } catch (HttpRetryException e) {
            // the JDK would send the body again with a password
            return new Response(e.responseCode(), "", InputStream.nullInputStream());
        }
    }

    private HttpURLConnection open(Request question) throws IOException {
        URI address = URI.create(base + question.path());
        if (authorities.isEmpty() && "https".equalsIgnoreCase(address.getScheme())) {
            TrustedCertificates.addThoseOfTheMachine();
        }
        if (address.getHost() == null
                || !(address.toURL().openConnection(Proxy.NO_PROXY) instanceof HttpURLConnection connection)) {
            throw new IllegalArgumentException("no address of an API: " + base);
        }
        if (!authorities.isEmpty() && connection instanceof HttpsURLConnection secure) {
            secure.setSSLSocketFactory(trusting(Path.of(authorities)));
        }
        connection.setRequestMethod(question.method());
        connection.setInstanceFollowRedirects(false);
        connection.setConnectTimeout((int) CONNECT_PATIENCE.toMillis());
        connection.setReadTimeout((int) question.patience().toMillis());
        question.headers().forEach(connection::setRequestProperty);
        if (question.body() != null) {
            byte[] body = question.body().toArray();
            connection.setDoOutput(true);
            connection.setFixedLengthStreamingMode(body.length); // it is not sent a second time by itself
            try (OutputStream out = connection.getOutputStream()) {
                out.write(body);
            }
        }
        return connection;
    }

    private static SSLSocketFactory trusting(Path authorities) {
        try {
            return TrustedCertificates.in(authorities).getSocketFactory();
        } catch (IOException | GeneralSecurityException e) {
            throw new Failure(Failure.MISUSE, "cannot trust the authorities in " + authorities + ": " + e.getMessage());
        }
    }
}
