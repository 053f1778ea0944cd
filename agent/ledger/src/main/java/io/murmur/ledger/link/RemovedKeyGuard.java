package io.murmur.ledger.link;

import java.security.cert.X509Certificate;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;
import org.apache.ratis.thirdparty.io.grpc.Grpc;
import org.apache.ratis.thirdparty.io.grpc.Metadata;
import org.apache.ratis.thirdparty.io.grpc.ServerCall;
import org.apache.ratis.thirdparty.io.grpc.ServerCallHandler;
import org.apache.ratis.thirdparty.io.grpc.ServerInterceptor;
import org.apache.ratis.thirdparty.io.grpc.Status;

/** Rejects messages on a connection whose key was removed or revoked. TLS checks only at the handshake. */
public record RemovedKeyGuard(SwarmTls tls) implements ServerInterceptor {
    private static final Status REMOVED =
            Status.UNAUTHENTICATED.withDescription("the key of this connection is removed or revoked");

    @Override
    public <Q, A> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
        SSLSession session = call.getAttributes().get(Grpc.TRANSPORT_ATTR_SSL_SESSION);
        if (session == null) {
            return next.startCall(call, headers);
        }
        try {
            X509Certificate peer = (X509Certificate) session.getPeerCertificates()[0];
            return new GuardedListener<>(
                    call, next.startCall(call, headers), REMOVED, message -> tls.accepts(peer) ? message : null);
        } catch (SSLPeerUnverifiedException _) {
            call.close(Status.UNAUTHENTICATED, new Metadata());
            return new ServerCall.Listener<>() {};
        }
    }
}
