package io.murmur.ledger.link;

import io.murmur.ledger.format.RecordFormat;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.ConnectException;
import java.security.cert.CertificateException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiFunction;
import java.util.function.BiPredicate;
import java.util.function.Function;
import org.apache.ratis.thirdparty.io.grpc.CallOptions;
import org.apache.ratis.thirdparty.io.grpc.ClientInterceptor;
import org.apache.ratis.thirdparty.io.grpc.ConnectivityState;
import org.apache.ratis.thirdparty.io.grpc.Context;
import org.apache.ratis.thirdparty.io.grpc.ManagedChannel;
import org.apache.ratis.thirdparty.io.grpc.Metadata;
import org.apache.ratis.thirdparty.io.grpc.MethodDescriptor;
import org.apache.ratis.thirdparty.io.grpc.ServerCallHandler;
import org.apache.ratis.thirdparty.io.grpc.ServerServiceDefinition;
import org.apache.ratis.thirdparty.io.grpc.Status;
import org.apache.ratis.thirdparty.io.grpc.netty.NettyChannelBuilder;
import org.apache.ratis.thirdparty.io.grpc.stub.ClientCalls;
import org.apache.ratis.thirdparty.io.grpc.stub.MetadataUtils;
import org.apache.ratis.thirdparty.io.grpc.stub.ServerCalls;
import org.apache.ratis.thirdparty.io.grpc.stub.StreamObserver;
import org.apache.ratis.thirdparty.io.netty.channel.ChannelOption;
import org.apache.ratis.thirdparty.io.netty.handler.ssl.SslContext;
import org.jspecify.annotations.Nullable;

/** The gRPC connections to other agents, and the service for incoming requests. */
public final class PeerLinks implements AutoCloseable {
    public static final int MESSAGE_BYTES_MAX = 16 << 20;

    public static final String SERVICE = "murmur.Ledger";
    private static final long RECONNECT_NANOS = 250_000_000;
    private static final long HANDSHAKE_NANOS = 5_000_000_000L;
    private static final MethodDescriptor<PeerRequest, PeerReply> ASK = MethodDescriptor.newBuilder(
                    new Marshalling<>(PeerRequest.FORMAT), new Marshalling<>(PeerReply.FORMAT))
            .setType(MethodDescriptor.MethodType.UNARY)
            .setFullMethodName(SERVICE + "/Ask")
            .build();

    private static final RecordFormat<Witness> WITNESS_FORMAT = new RecordFormat<>(Witness.class);
    private static final Metadata.Key<byte[]> WITNESS =
            Metadata.Key.of("murmur-witness-bin", Metadata.BINARY_BYTE_MARSHALLER);

    private record Connection(
            ManagedChannel channel, AtomicLong triedNanos, AtomicLong connectStartNanos, AtomicBoolean used) {
        /** By default, gRPC backs off for up to two minutes, and waits for ever on a stalled handshake. */
        void reconnectIfStalled() {
            long now = System.nanoTime();
            ConnectivityState state = channel.getState(false);
            if (state == ConnectivityState.READY || state == ConnectivityState.IDLE) {
                connectStartNanos.set(now);
            } else if (now - connectStartNanos.get() > HANDSHAKE_NANOS) {
                connectStartNanos.set(now);
                channel.enterIdle();
            } else if (state == ConnectivityState.TRANSIENT_FAILURE && now - triedNanos.get() > RECONNECT_NANOS) {
                triedNanos.set(now);
                channel.resetConnectBackoff();
            }
        }
    }

    private final Map<String, Connection> connections = new HashMap<>();
    private final @Nullable SslContext tls;
    private boolean closed;

    public PeerLinks(@Nullable SslContext tls) {
        this.tls = tls;
    }

    /** Returns a service that passes requests to a handler, which must not block. */
    public static ServerServiceDefinition service(
            BiFunction<PeerRequest, Optional<Witness>, CompletableFuture<PeerReply>> handler) {
        return ServerServiceDefinition.builder(SERVICE)
                .addMethod(ASK, (call, headers) -> {
                    Optional<Witness> witness =
                            Optional.ofNullable(headers.get(WITNESS)).map(WITNESS_FORMAT::decode);
                    return unary(request -> handler.apply(request, witness)).startCall(call, headers);
                })
                .build();
    }

    private static ServerCallHandler<PeerRequest, PeerReply> unary(
            Function<PeerRequest, CompletableFuture<PeerReply>> handler) {
        return ServerCalls.asyncUnaryCall((request, caller) -> {
            var _ = handler.apply(request).whenComplete((reply, failure) -> {
                if (failure == null) {
                    caller.onNext(reply);
                    caller.onCompleted();
                } else {
                    caller.onError(
                            Status.ABORTED.withDescription(failure.getMessage()).asException());
                }
            });
        });
    }

    /** Sends a request if connected. Otherwise returns {@code Declined}, so the caller knows that nothing was sent. */
    public CompletableFuture<PeerReply> send(
            String address, PeerRequest request, Optional<Witness> witness, Duration timeout) {
        ManagedChannel channel = channel(address);
        if (channel == null || channel.getState(true) != ConnectivityState.READY) {
            return CompletableFuture.completedFuture(new PeerReply.Declined("no connection to " + address));
        }
        Metadata headers = new Metadata();
        witness.ifPresent(it -> headers.put(WITNESS, WITNESS_FORMAT.encode(it)));
        return call(channel, request, headers, timeout);
    }

    /** Connects, sends a request and waits. A failure returns {@code Declined}, so the request must be idempotent. */
    public PeerReply sendAndWait(String address, PeerRequest request, Duration timeout) {
        ManagedChannel channel = channel(address);
        if (channel == null) {
            return new PeerReply.Declined("no connection to " + address);
        }
        return call(channel, request, new Metadata(), timeout)
                .exceptionally(failure -> failed(address, failure))
                .join();
    }

    private static PeerReply failed(String address, Throwable failure) {
        Status status = Status.fromThrowable(failure);
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (cause instanceof CertificateException) {
                return new PeerReply.Declined(address + " is refused: " + cause.getMessage());
            }
        }
        String why;
        if (status.getCode() == Status.Code.DEADLINE_EXCEEDED) {
            why = "timeout";
        } else if (status.getCause() instanceof ConnectException) {
            why = "no connection";
        } else {
            why = Objects.requireNonNullElse(failure.getCause(), failure).getMessage();
        }
        return new PeerReply.Declined(address + " does not answer: " + why);
    }

    private static CompletableFuture<PeerReply> call(
            ManagedChannel channel, PeerRequest request, Metadata headers, Duration timeout) {
        CompletableFuture<PeerReply> reply = new CompletableFuture<>();
        CallOptions options = CallOptions.DEFAULT.withDeadlineAfter(timeout.toNanos(), TimeUnit.NANOSECONDS);
        StreamObserver<PeerReply> observer = new StreamObserver<>() {
            @Override
            public void onNext(PeerReply value) {
                reply.complete(value);
            }

            @Override
            public void onError(Throwable failure) {
                if (Status.fromThrowable(failure).getCode() == Status.Code.DEADLINE_EXCEEDED) {
                    // TCP takes minutes to detect a partition, whereas a new connection fails fast.
                    channel.enterIdle();
                }
                reply.completeExceptionally(failure);
            }

            @Override
            public void onCompleted() {}
        };
        ClientInterceptor withHeaders = MetadataUtils.newAttachHeadersInterceptor(headers);
        // Without its own context, a call inherits the deadline of the call that this thread is serving.
        Context.ROOT.run(
                () -> ClientCalls.asyncUnaryCall(withHeaders.interceptCall(ASK, options, channel), request, observer));
        return reply;
    }

    private @Nullable ManagedChannel channel(String address) {
        Connection connection;
        synchronized (this) {
            if (closed) {
                return null;
            }
            connection = connections.computeIfAbsent(address, this::connect);
            connection.used.set(true);
        }
        connection.reconnectIfStalled();
        return connection.channel;
    }

    private Connection connect(String address) {
        NettyChannelBuilder builder = NettyChannelBuilder.forTarget(address)
                .proxyDetector(_ -> null)
                .disableRetry()
                .disableServiceConfigLookUp()
                .directExecutor()
                .withOption(ChannelOption.CONNECT_TIMEOUT_MILLIS, 1000)
                .flowControlWindow(4 << 20)
                .maxInboundMessageSize(MESSAGE_BYTES_MAX);
        ManagedChannel channel = (tls == null ? builder.usePlaintext() : builder.sslContext(tls)).build();
        return new Connection(
                channel, new AtomicLong(System.nanoTime()), new AtomicLong(System.nanoTime()), new AtomicBoolean());
    }

    /** Closes the connections that were not used since the last sweep. */
    public void sweep() {
        remove((_, connection) -> !connection.used.getAndSet(false)).forEach(ManagedChannel::shutdown);
    }

    /** Closes the connections to all other addresses once their requests complete. Later requests open new ones. */
    public void renewExcept(Set<String> addresses) {
        remove((address, _) -> !addresses.contains(address)).forEach(ManagedChannel::shutdown);
    }

    @Override
    public void close() {
        synchronized (this) {
            closed = true;
        }
        remove((_, _) -> true).forEach(ManagedChannel::shutdownNow);
    }

    private synchronized List<ManagedChannel> remove(BiPredicate<String, Connection> which) {
        List<Connection> removed = connections.entrySet().stream()
                .filter(each -> which.test(each.getKey(), each.getValue()))
                .map(Map.Entry::getValue)
                .toList();
        connections.values().removeAll(removed);
        return removed.stream().map(Connection::channel).toList();
    }

    private record Marshalling<T>(RecordFormat<T> format) implements MethodDescriptor.Marshaller<T> {
        @Override
        public InputStream stream(T value) {
            return new ByteArrayInputStream(format.encode(value));
        }

        @Override
        public T parse(InputStream stream) {
            try {
                return format.decode(stream.readAllBytes());
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }
}
