package io.murmur.schema.live;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import com.google.rpc.Code;
import com.google.rpc.Status;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.opentelemetry.proto.collector.logs.v1.ExportLogsServiceRequest;
import io.opentelemetry.proto.collector.logs.v1.ExportLogsServiceResponse;
import io.opentelemetry.proto.collector.metrics.v1.ExportMetricsServiceRequest;
import io.opentelemetry.proto.collector.metrics.v1.ExportMetricsServiceResponse;
import io.opentelemetry.proto.collector.trace.v1.ExportTraceServiceRequest;
import io.opentelemetry.proto.collector.trace.v1.ExportTraceServiceResponse;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.zip.GZIPInputStream;
import java.util.zip.ZipException;
import org.jspecify.annotations.Nullable;

/**
 * Receives OTLP over HTTP, as binary protobuf with optional gzip. Error responses contain a {@code Status}, as OTLP
 * requires.
 */
final class OtlpHttp implements AutoCloseable {
    private static final String PROTOBUF = "application/x-protobuf";

    private final HttpServer server;
    private final Consumer<List<ReceivedSample>> samples;

    /** Parses a request body into samples. */
    private interface BodyParser {
        List<ReceivedSample> of(byte[] body) throws InvalidProtocolBufferException;
    }

    /** Rejects a request with an HTTP status. */
    private static final class Rejected extends Exception {
        private static final long serialVersionUID = 1;

        private final int status;

        Rejected(int status, String message) {
            super(message);
            this.status = status;
        }
    }

    OtlpHttp(InetSocketAddress address, Executor threads, Consumer<List<ReceivedSample>> samples) throws IOException {
        this.samples = samples;
        this.server = HttpServer.create(address, 0);
        server.setExecutor(threads);
        server.createContext("/", exchange -> respond(exchange, null, Status.getDefaultInstance()));
        serve(
                "/v1/traces",
                body -> OtlpSamples.of(ExportTraceServiceRequest.parseFrom(body)),
                ExportTraceServiceResponse.getDefaultInstance());
        serve(
                "/v1/metrics",
                body -> OtlpSamples.of(ExportMetricsServiceRequest.parseFrom(body)),
                ExportMetricsServiceResponse.getDefaultInstance());
        serve(
                "/v1/logs",
                body -> OtlpSamples.of(ExportLogsServiceRequest.parseFrom(body)),
                ExportLogsServiceResponse.getDefaultInstance());
        server.start();
    }

    int port() {
        return server.getAddress().getPort();
    }

    @Override
    public void close() {
        server.stop(0);
    }

    private void serve(String path, BodyParser parser, Message accepted) {
        server.createContext(path, exchange -> {
            // Contexts match by prefix, so check the exact path.
            boolean here = exchange.getRequestURI().getPath().equals(path);
            respond(exchange, here ? parser : null, accepted);
        });
    }

    private void respond(HttpExchange exchange, @Nullable BodyParser parser, Message accepted) throws IOException {
        try (exchange) {
            try {
                if (parser == null) {
                    throw new Rejected(
                            404, "no such path: " + exchange.getRequestURI().getPath());
                }
                samples.accept(parser.of(body(exchange)));
                send(exchange, 200, accepted);
            } catch (InvalidProtocolBufferException e) {
                reject(exchange, 400, "malformed request: " + e.getMessage());
            } catch (Rejected e) {
                reject(exchange, e.status, String.valueOf(e.getMessage()));
            }
        }
    }

    private static byte[] body(HttpExchange exchange) throws IOException, Rejected {
        if (!exchange.getRequestMethod().equals("POST")) {
            throw new Rejected(405, "only POST");
        }
        String type = header(exchange, "Content-Type").split(";", 2)[0].strip();
        if (!type.equals(PROTOBUF)) {
            throw new Rejected(415, "only " + PROTOBUF + ", not '" + type + "'");
        }
        String encoding = header(exchange, "Content-Encoding");
        return switch (encoding) {
            case "", "identity" -> bounded(exchange.getRequestBody());
            case "gzip" -> unpacked(exchange.getRequestBody());
            default -> throw new Rejected(415, "only gzip, not '" + encoding + "'");
        };
    }

    private static byte[] unpacked(InputStream packed) throws IOException, Rejected {
        try (InputStream unpacked = new GZIPInputStream(packed)) {
            return bounded(unpacked);
        } catch (ZipException | EOFException e) {
            throw new Rejected(400, "not gzip: " + e.getMessage());
        }
    }

    private static byte[] bounded(InputStream body) throws IOException, Rejected {
        byte[] bytes = body.readNBytes(OtlpServer.BODY_BYTES_MAX + 1);
        if (bytes.length > OtlpServer.BODY_BYTES_MAX) {
            throw new Rejected(413, "more than " + OtlpServer.BODY_BYTES_MAX + " bytes");
        }
        return bytes;
    }

    private static String header(HttpExchange exchange, String name) {
        String value = exchange.getRequestHeaders().getFirst(name);
        return value == null ? "" : value.strip().toLowerCase(Locale.ROOT);
    }

    private static void reject(HttpExchange exchange, int status, String message) throws IOException {
        send(
                exchange,
                status,
                Status.newBuilder()
                        .setCode(Code.INVALID_ARGUMENT_VALUE)
                        .setMessage(message)
                        .build());
    }

    private static void send(HttpExchange exchange, int status, Message message) throws IOException {
        byte[] body = message.toByteArray();
        exchange.getResponseHeaders().set("Content-Type", PROTOBUF);
        exchange.sendResponseHeaders(status, body.length == 0 ? -1 : body.length);
        if (body.length > 0) {
            exchange.getResponseBody().write(body);
        }
    }
}
