package io.murmur.sidecar.feature.gateway;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import io.murmur.protocol.wire.Bytes;
import io.murmur.sidecar.api.http.GatewayServer;
import io.murmur.sidecar.api.http.Paces;
import io.murmur.sidecar.api.http.Problem;
import io.murmur.sidecar.api.http.ProblemKind;
import io.murmur.sidecar.feature.call.Workers;
import io.murmur.sidecar.feature.enrol.TeamTokens;
import io.murmur.sidecar.trust.access.Caller;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.IntConsumer;
import java.util.function.Supplier;

/** Admits jobs and members at a gateway's port, and keeps the jobs that are connected. Thread-safe. */
public final class ConnectedJobs implements LoginHandler.Logins {
    /** A TLS handshake takes as long as this many requests. */
    private static final int CONNECTION_COST = 20;

    private final TeamTokens tokens;
    private final Workers workers;
    private final Paces paces;
    private final MemberPasses passes;
    private final Supplier<Bytes> tlsKey;
    private final Supplier<GatewayServer> server;
    private final Places places = new Places();
    private final CatchUp catchUp = new CatchUp();
    private final SecureRandom random = new SecureRandom();
    private final Map<Bytes, ConnectedJob> byTicket = new ConcurrentHashMap<>();

    /** The tokens that were deleted a moment ago, until gossip confirms that. */
    private final Cache<Long, String> stopped = Caffeine.newBuilder()
            .expireAfterWrite(Duration.ofMinutes(1))
            .maximumSize(4_096)
            .executor(Runnable::run)
            .build();

    private volatile Stance stance = new Stance(false, "it is starting", Duration.ZERO, List.of());

    ConnectedJobs(
            TeamTokens tokens,
            Workers workers,
            Paces paces,
            MemberPasses passes,
            Supplier<Bytes> tlsKey,
            Supplier<GatewayServer> server) {
        this.tokens = tokens;
        this.workers = workers;
        this.paces = paces;
        this.passes = passes;
        this.tlsKey = tlsKey;
        this.server = server;
    }

    public List<ConnectedJob> all() {
        return List.copyOf(byTicket.values());
    }

    /** Stops the jobs of some tokens, also those that are connecting. */
    public void stop(List<Long> ids, String reason) {
        ids.forEach(id -> stopped.put(id, reason));
        all().stream().filter(job -> ids.contains(job.token())).forEach(job -> job.stop(reason));
    }

    /** Applies a stance, and notifies the jobs at once if it has changed. */
    void follow(Stance next) {
        boolean changed = !next.reason().equals(stance.reason());
        stance = next;
        catchUp.tick(next.kind() == Verdict.Kind.STAY, System.nanoTime());
        if (changed) {
            all().forEach(job -> job.control.eventLoop().execute(() -> judge(job)));
        }
    }

    void greet(Channel connection) {
        places.greet(connection);
    }

    @Override
    public IntConsumer control(Channel connection, Login.Control login) {
        TeamTokens.Token token = tokens.known().get(login.token());
        if (token == null || !login.isSealedBy(token.key(), tlsKey.get())) {
            return refuse(connection, Verdict.Kind.LATER, "it does not know the token");
        }
        String team = token.grant().team();
        if (!end(token).isEmpty()) {
            return refuse(connection, Verdict.Kind.STOP, end(token));
        }
        if (!stance.admits()) {
            return refuse(connection, Verdict.Kind.LATER, stance.reason());
        }
        if (!places.take(connection, team)) {
            return refuse(connection, Verdict.Kind.LATER, tooMany(team).detail());
        }
        byte[] ticket = new byte[Login.TICKET_BYTES];
        random.nextBytes(ticket);
        ConnectedJob job = new ConnectedJob(
                connection, Bytes.of(ticket), token.grant().caller(login.job()), login, workers, catchUp::after);
        byTicket.put(job.ticket, job);
        long nanos = Verdict.INTERVAL.toNanos();
        var verdicts = connection.eventLoop().scheduleWithFixedDelay(() -> judge(job), 0, nanos, TimeUnit.NANOSECONDS);
        var _ = connection.closeFuture().addListener(_ -> {
            verdicts.cancel(false);
            byTicket.remove(job.ticket);
        });
        return response -> job.onResponse(response, stance);
    }

    private IntConsumer refuse(Channel connection, Verdict.Kind kind, String reason) {
        LoginHandler.refuse(connection, new Verdict(kind, reason, Bytes.NONE, stance.gateways()));
        return _ -> {};
    }

    private String end(TeamTokens.Token token) {
        return Objects.requireNonNullElse(stopped.getIfPresent(token.id()), token.end());
    }

    private void judge(ConnectedJob job) {
        TeamTokens.Token token = tokens.known().get(job.token());
        if (token == null) {
            var _ = refuse(job.control, Verdict.Kind.LATER, "no valid issuer knows the token any more");
        } else if (!end(token).isEmpty()) {
            job.stop(end(token));
        } else {
            job.send(stance);
        }
    }

    private Problem tooMany(String team) {
        return paces.of(team)
                .refuse(
                        ProblemKind.TEAM_LIMIT,
                        "has " + places.of(team) + " connections at this gateway, and may have no more")
                .problem();
    }

    @Override
    public void data(Channel connection, Login.Data login) {
        ConnectedJob job = byTicket.get(login.ticket());
        if (job == null) {
            var _ = connection.close();
            return;
        }
        String team = job.caller().team();
        long pauseMillis =
                TimeUnit.NANOSECONDS.toMillis(paces.ofConnections(team).charge(CONNECTION_COST));
        var _ = connection.writeAndFlush(Unpooled.buffer(1).writeByte((int) pauseMillis / Verdict.PAUSE_MILLIS));
        server.get().serve(connection, job.caller(), job, places.take(connection, team) ? null : tooMany(team));
        job.add(connection);
    }

    @Override
    public void member(Channel connection) {
        server.get().serve(connection, authorization -> {
            Caller member = passes.admit(authorization, connection);
            return member.equals(Caller.ANONYMOUS) || places.take(connection, "") ? member : Caller.ANONYMOUS;
        });
    }
}
