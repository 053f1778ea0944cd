package io.murmur.telemetry.export;

import io.murmur.telemetry.export.Delivery.Response;
import io.murmur.telemetry.export.ExportListener.Cause;
import io.opentelemetry.exporter.sender.okhttp.internal.OkHttpGrpcSender;
import io.opentelemetry.exporter.sender.okhttp.internal.OkHttpHttpSender;
import io.opentelemetry.sdk.common.CompletableResultCode;
import io.opentelemetry.sdk.common.export.GrpcResponse;
import io.opentelemetry.sdk.common.export.GrpcSender;
import io.opentelemetry.sdk.common.export.GrpcSenderConfig;
import io.opentelemetry.sdk.common.export.GrpcSenderProvider;
import io.opentelemetry.sdk.common.export.HttpResponse;
import io.opentelemetry.sdk.common.export.HttpSender;
import io.opentelemetry.sdk.common.export.HttpSenderConfig;
import io.opentelemetry.sdk.common.export.HttpSenderProvider;
import io.opentelemetry.sdk.common.export.MessageWriter;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.util.function.Consumer;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;
import javax.net.ssl.X509TrustManager;
import org.jspecify.annotations.Nullable;

/**
 * Gives the SDK's exporters their senders: OkHttp, each behind a {@link Delivery}. The JDK's client has no gRPC, and
 * its sender waits for a response's body without a deadline.
 *
 * @param defaultTls the context for HTTPS without configured authorities; returns null to use the SDK's
 * @param dryRun whether the senders are only created, and send nothing
 */
record Senders(ExportListener listener, Supplier<@Nullable SSLContext> defaultTls, boolean dryRun)
        implements HttpSenderProvider, GrpcSenderProvider {
    private static final String NOT_GRPC = " (the protocol is grpc, and the receiver may expect http/protobuf)";

    @Override
    public HttpSender createSender(HttpSenderConfig config) {
        Endpoint endpoint =
                new Endpoint(config.getEndpoint(), config.getHeadersSupplier().get());
        HttpSender sender = new OkHttpHttpSender(
                endpoint.url(),
                config.getContentType(),
                config.getCompressor(),
                config.getTimeout(),
                config.getConnectTimeout(),
                endpoint::headers,
                config.getProxyOptions(),
                config.getRetryPolicy(),
                tls(config.getSslContext(), config.getTrustManager()),
                config.getTrustManager(),
                config.getExecutorService(),
                config.getMaxResponseBodySize(),
                config.getEnabledProtocols());
        return new Http(
                new Delivery<>(orMuted(sender::send), Senders::read, "", endpoint, config.getTimeout(), listener),
                sender::shutdown);
    }

    @Override
    public GrpcSender createSender(GrpcSenderConfig config) {
        Endpoint endpoint =
                new Endpoint(config.getEndpoint(), config.getHeadersSupplier().get());
        GrpcSender sender = new OkHttpGrpcSender(
                endpoint.url().resolve("/" + config.getFullMethodName()).toString(),
                config.getCompressor(),
                config.getTimeout(),
                config.getConnectTimeout(),
                endpoint::headers,
                config.getRetryPolicy(),
                tls(config.getSslContext(), config.getTrustManager()),
                config.getTrustManager(),
                config.getExecutorService(),
                config.getMaxResponseBodySize(),
                config.getEnabledProtocols());
        return new Grpc(
                new Delivery<>(orMuted(sender::send), Senders::read, NOT_GRPC, endpoint, config.getTimeout(), listener),
                sender::shutdown);
    }

    private <R> Delivery.Sender<R> orMuted(Delivery.Sender<R> sender) {
        return dryRun ? (_, _, onError) -> onError.accept(new IOException("not sent")) : sender;
    }

    /** @param configured null without TLS */
    private @Nullable SSLContext tls(@Nullable SSLContext configured, @Nullable X509TrustManager authorities) {
        SSLContext preferred = configured != null && authorities == null ? defaultTls.get() : null;
        return preferred == null ? configured : preferred;
    }

    private static Response read(HttpResponse response) {
        int status = response.getStatusCode();
        Cause error = status / 100 == 2
                ? null
                : status == HttpURLConnection.HTTP_NOT_FOUND ? Cause.UNSUPPORTED : Cause.REJECTED;
        return new Response(error, "HTTP status " + status, PartialSuccess.parse(response.getResponseBody()));
    }

    private static Response read(GrpcResponse response) {
        Cause error = switch (response.getStatusCode()) {
            case OK -> null;
            case UNIMPLEMENTED -> Cause.UNSUPPORTED;
            default -> Cause.REJECTED;
        };
        return new Response(
                error, "gRPC status " + response.getStatusCode(), PartialSuccess.parse(response.getResponseMessage()));
    }

    private record Http(Delivery<HttpResponse> delivery, Supplier<CompletableResultCode> stop) implements HttpSender {
        @Override
        public void send(MessageWriter message, Consumer<HttpResponse> onResponse, Consumer<Throwable> onError) {
            delivery.send(message, onResponse, onError);
        }

        @Override
        public CompletableResultCode shutdown() {
            delivery.close();
            return stop.get();
        }
    }

    private record Grpc(Delivery<GrpcResponse> delivery, Supplier<CompletableResultCode> stop) implements GrpcSender {
        @Override
        public void send(MessageWriter message, Consumer<GrpcResponse> onResponse, Consumer<Throwable> onError) {
            delivery.send(message, onResponse, onError);
        }

        @Override
        public CompletableResultCode shutdown() {
            delivery.close();
            return stop.get();
        }
    }
}
