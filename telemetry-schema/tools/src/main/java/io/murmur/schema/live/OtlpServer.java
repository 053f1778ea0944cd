package io.murmur.schema.live;

import com.google.protobuf.Message;
import io.grpc.BindableService;
import io.grpc.Server;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.StreamObserver;
import io.opentelemetry.proto.collector.logs.v1.ExportLogsServiceRequest;
import io.opentelemetry.proto.collector.logs.v1.ExportLogsServiceResponse;
import io.opentelemetry.proto.collector.logs.v1.LogsServiceGrpc;
import io.opentelemetry.proto.collector.metrics.v1.ExportMetricsServiceRequest;
import io.opentelemetry.proto.collector.metrics.v1.ExportMetricsServiceResponse;
import io.opentelemetry.proto.collector.metrics.v1.MetricsServiceGrpc;
import io.opentelemetry.proto.collector.trace.v1.ExportTraceServiceRequest;
import io.opentelemetry.proto.collector.trace.v1.ExportTraceServiceResponse;
import io.opentelemetry.proto.collector.trace.v1.TraceServiceGrpc;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Consumer;

/** Listens for OTLP on loopback, over gRPC and HTTP, and passes each request's samples to a consumer. */
public final class OtlpServer implements AutoCloseable {
    /** The maximum size of a request, both before and after decompression. */
    static final int BODY_BYTES_MAX = 4 << 20;

    private static final int THREADS = 4;
    private static final int CALLS_MAX = 16;

    private final ExecutorService threads = Executors.newFixedThreadPool(THREADS);
    private final Server grpc;
    private final OtlpHttp http;

    /**
     * Starts listening on both ports.
     *
     * @param grpcPort 0 for any free port
     * @param httpPort 0 for any free port
     */
    public OtlpServer(int grpcPort, int httpPort, Consumer<List<ReceivedSample>> samples) throws IOException {
        InetAddress loopback = InetAddress.getLoopbackAddress();
        this.http = new OtlpHttp(new InetSocketAddress(loopback, httpPort), threads, samples);
        NettyServerBuilder builder = NettyServerBuilder.forAddress(new InetSocketAddress(loopback, grpcPort))
                .executor(threads)
                .maxInboundMessageSize(BODY_BYTES_MAX)
                .maxConcurrentCallsPerConnection(CALLS_MAX);
        services(samples).forEach(builder::addService);
        try {
            this.grpc = builder.build().start();
        } catch (IOException e) {
            http.close();
            threads.shutdownNow();
            throw e;
        }
    }

    public int grpcPort() {
        return grpc.getPort();
    }

    public int httpPort() {
        return http.port();
    }

    @Override
    public void close() {
        http.close();
        grpc.shutdownNow();
        threads.shutdown();
    }

    private static List<BindableService> services(Consumer<List<ReceivedSample>> samples) {
        return List.of(
                new TraceServiceGrpc.TraceServiceImplBase() {
                    @Override
                    public void export(
                            ExportTraceServiceRequest request, StreamObserver<ExportTraceServiceResponse> observer) {
                        samples.accept(OtlpSamples.of(request));
                        respond(observer, ExportTraceServiceResponse.getDefaultInstance());
                    }
                },
                new MetricsServiceGrpc.MetricsServiceImplBase() {
                    @Override
                    public void export(
                            ExportMetricsServiceRequest request,
                            StreamObserver<ExportMetricsServiceResponse> observer) {
                        samples.accept(OtlpSamples.of(request));
                        respond(observer, ExportMetricsServiceResponse.getDefaultInstance());
                    }
                },
                new LogsServiceGrpc.LogsServiceImplBase() {
                    @Override
                    public void export(
                            ExportLogsServiceRequest request, StreamObserver<ExportLogsServiceResponse> observer) {
                        samples.accept(OtlpSamples.of(request));
                        respond(observer, ExportLogsServiceResponse.getDefaultInstance());
                    }
                });
    }

    private static <T extends Message> void respond(StreamObserver<T> observer, T response) {
        observer.onNext(response);
        observer.onCompleted();
    }
}
