package io.murmur.sidecar.feature.gateway;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import io.murmur.protocol.call.CallEvent.Received;
import io.murmur.protocol.wire.Bytes;
import io.murmur.protocol.wire.RecordReader;
import io.murmur.protocol.wire.RecordWriter;
import io.murmur.sidecar.trust.access.Caller;
import io.murmur.sidecar.trust.access.Tokens;
import io.netty.channel.Channel;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.LongPredicate;

/**
 * The passes with which members use this agent's ledger over TCP. A member asks for one in a call, which the swarm's
 * keys and passports protect, so this needs no rules of its own for who is a member. Thread-safe.
 */
final class MemberPasses {
    static final String SERVICE = "murmur/gateway-pass";
    static final Duration LIFETIME = Duration.ofMinutes(2);

    /** Ends the streams of a member that is no longer admitted. The longest wait for a lock fits into it. */
    private static final long CONNECTION_NANOS_MAX = TimeUnit.MINUTES.toNanos(62);

    private static final int PASSES_MAX = 16_384;
    private static final int TEXT_BYTES_MAX = 300;

    private final SecureRandom random = new SecureRandom();
    private final Map<Channel, Use> connections = new ConcurrentHashMap<>();
    private final Cache<String, Holder> holders = Caffeine.newBuilder()
            .expireAfterWrite(LIFETIME)
            .maximumSize(PASSES_MAX)
            .executor(Runnable::run)
            .build();
    private final LongPredicate revoked;

    private record Holder(long id, String name) {}

    private record Use(long member, long lastNanos) {}

    /** @param authorization the value of that header */
    record Pass(String address, Bytes tlsKey, String authorization) {
        Bytes encode() {
            return new RecordWriter()
                    .text(address)
                    .sized(tlsKey)
                    .text(authorization)
                    .toBytes();
        }

        static Pass read(Bytes encoded) {
            RecordReader from = new RecordReader(encoded);
            return new Pass(from.text(TEXT_BYTES_MAX), from.sized(TEXT_BYTES_MAX), from.text(TEXT_BYTES_MAX));
        }
    }

    MemberPasses(LongPredicate revoked) {
        this.revoked = revoked;
    }

    Pass issue(Received call, String address, Bytes tlsKey) {
        String authorization = "Bearer " + Tokens.generate(random);
        holders.put(authorization, new Holder(call.caller(), call.callerName()));
        return new Pass(address, tlsKey, authorization);
    }

    /** Returns the member with a pass, or an anonymous caller. */
    Caller admit(String authorization, Channel connection) {
        Holder holder = holders.getIfPresent(authorization);
        if (holder == null || revoked.test(holder.id)) {
            return Caller.ANONYMOUS;
        }
        if (connections.put(connection, new Use(holder.id, System.nanoTime())) == null) {
            var _ = connection.closeFuture().addListener(_ -> connections.remove(connection));
        }
        return Caller.member(holder.name);
    }

    void tick() {
        connections.forEach((connection, use) -> {
            if (revoked.test(use.member) || System.nanoTime() - use.lastNanos > CONNECTION_NANOS_MAX) {
                var _ = connection.close();
            }
        });
    }
}
