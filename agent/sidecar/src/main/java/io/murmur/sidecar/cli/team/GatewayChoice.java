package io.murmur.sidecar.cli.team;

import io.murmur.config.HostPort;
import io.murmur.ledger.format.DerivedCertificate;
import io.murmur.protocol.wire.Bytes;
import io.murmur.sidecar.feature.enrol.JoinToken;
import io.murmur.sidecar.feature.gateway.GatewayCertificate;
import io.murmur.sidecar.feature.gateway.GatewayTrust;
import io.murmur.sidecar.feature.gateway.Login;
import io.murmur.sidecar.feature.gateway.Verdict;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/** Keeps a job at a gateway that serves it, and moves it to another when that one fails or stops. Thread-safe. */
final class GatewayChoice implements AutoCloseable {
    /** A gateway that has not responded in this time does not hold up the next. */
    private static final long STAGGER_MILLIS = 500;

    private static final long POLL_MILLIS = 100;
    private static final long PAUSE_MILLIS_MIN = 50;

    /** While it has no gateway. One that still serves it allows a longer pause, and may have thousands of jobs. */
    private static final long PAUSE_MILLIS_MAX = 1_000;

    private static final long SERVED_PAUSE_MILLIS_MIN = 500;
    private static final long SERVED_PAUSE_MILLIS_MAX = 8_000;

    private final JoinToken token;
    private final String job;
    private final List<HostPort> seeds;
    private final Dialer dialer;
    private final SSLContext tls;
    private final Consumer<String> log;

    /** Has a permit when a verdict has arrived. */
    private final Semaphore news = new Semaphore(0);

    private volatile @Nullable GatewayLink current;
    private volatile String stop = "";
    private volatile String trouble;
    private volatile boolean closed;

    /** The TLS keys of the gateways that it has used. */
    private final Set<Bytes> visited = ConcurrentHashMap.newKeySet();

    // Confined to the thread of run.
    private List<HostPort> listed = List.of();
    private @Nullable HostPort last;

    GatewayChoice(JoinToken token, String job, List<HostPort> more, Dialer dialer, Consumer<String> log) {
        this.token = token;
        this.job = job;
        this.seeds = Stream.concat(more.stream(), token.seeds().stream()).toList();
        this.trouble =
                seeds.stream().map(seed -> seed + ": it has not responded").collect(Collectors.joining("; "));
        this.dialer = dialer;
        this.log = log;
        // A connection to the present gateway needs no second look at its passport.
        this.tls = GatewayTrust.context(certificate -> {
            GatewayLink link = current;
            return link != null && link.tlsKey().equals(DerivedCertificate.publicKeyOf(certificate))
                    ? ""
                    : GatewayCertificate.refusal(certificate, token);
        });
    }

    /** Returns the gateway for a new connection, or null while there is none. */
    @Nullable
    GatewayLink current() {
        GatewayLink link = current;
        return link != null && link.admits() ? link : null;
    }

    /** Returns why the job must end, or the empty string. */
    String stop() {
        return stop;
    }

    /** Returns what the last search for a gateway met. */
    String trouble() {
        return trouble;
    }

    /** Runs until the job is stopped, or this is closed. */
    void run() throws InterruptedException {
        long pauseMillis = PAUSE_MILLIS_MIN;
        long dueNanos = System.nanoTime();
        boolean wasServed = false;
        while (!closed && stop.isEmpty()) {
            GatewayLink link = current;
            boolean served = link != null && link.admits() && !link.isSilent();
            if (link != null) {
                learn(link);
            }
            boolean stays = served && link != null && link.verdict().kind() == Verdict.Kind.STAY;
            if (served != wasServed || stays) {
                pauseMillis = served ? SERVED_PAUSE_MILLIS_MIN : PAUSE_MILLIS_MIN;
                dueNanos = System.nanoTime();
                if (!served && link != null && stop.isEmpty() && !closed) {
                    log.accept("lost the gateway " + link.address + ": "
                            + (link.admits() ? "it is silent" : link.verdict().reason()));
                }
            }
            wasServed = served;
            if (!stays && stop.isEmpty() && System.nanoTime() - dueNanos >= 0) {
                GatewayLink found = search(served);
                if (found != null) {
                    move(link, found);
                    wasServed = true;
                    continue;
                }
                if (!served && System.currentTimeMillis() >= token.untilMillis()) {
                    stop = "its token has expired"; // and gateways soon forget it
                }
                pauseMillis = Math.min(2 * pauseMillis, served ? SERVED_PAUSE_MILLIS_MAX : PAUSE_MILLIS_MAX);
                dueNanos = System.nanoTime()
                        + TimeUnit.MILLISECONDS.toNanos(
                                ThreadLocalRandom.current().nextLong(pauseMillis / 2, pauseMillis));
            }
            awaitNews(stays && link != null ? link.untilSilentMillis() + 1 : POLL_MILLIS);
        }
        close(); // a gateway that was paused may not know of the stop
    }

    private void awaitNews(long millis) throws InterruptedException {
        var _ = news.tryAcquire(millis, TimeUnit.MILLISECONDS);
        var _ = news.drainPermits();
    }

    private void learn(GatewayLink link) {
        Verdict verdict = link.verdict();
        listed = verdict.gateways().isEmpty() ? listed : verdict.gateways();
        if (verdict.kind() == Verdict.Kind.STOP) {
            stop = verdict.reason();
        }
    }

    /** Continues at another gateway: after the present one has finished its workers' calls, if it still can. */
    private void move(@Nullable GatewayLink from, GatewayLink to) throws InterruptedException {
        // After a fault of all gateways, the first to notice its end would get all jobs.
        long endNanos = System.nanoTime() + Verdict.INTERVAL.toNanos() * 3 / 2;
        while (from != null && from.verdict().kind() == Verdict.Kind.DOUBT && System.nanoTime() - endNanos < 0) {
            awaitNews(POLL_MILLIS);
        }
        if (from != null && from.admits() && !from.isSilent()) {
            if (from.verdict().kind() == Verdict.Kind.STAY) {
                to.close(); // it has recovered meanwhile
                return;
            }
            from.ready();
            while (from.admits() && !from.isSilent() && !closed) {
                awaitNews(POLL_MILLIS);
            }
        }
        visited.add(to.tlsKey());
        last = to.address;
        current = to;
        if (from != null) {
            learn(from);
            boolean left = from.verdict().kind() == Verdict.Kind.GO;
            log.accept("continues at the gateway " + to.address
                    + (left ? "; at " + from.address + ": " + from.verdict().reason() : ""));
            if (!left) {
                from.close();
            }
        }
    }

    /** Returns a gateway that admits the job, or null. While it is served, only one that is in better shape will do. */
    private @Nullable GatewayLink search(boolean served) throws InterruptedException {
        List<GatewayLink> tried = new ArrayList<>();
        long nextNanos = System.nanoTime();
        GatewayLink found = null;
        while (found == null && stop.isEmpty() && !closed) {
            tried.forEach(this::learn);
            found = first(tried, link -> link.verdict().kind() == Verdict.Kind.STAY);
            boolean waits = tried.stream().anyMatch(link -> !link.hasEnded() && !link.admits());
            if (found == null && (!waits || System.nanoTime() - nextNanos >= 0)) {
                HostPort next = next(tried);
                if (next != null) {
                    tried.add(start(next));
                    nextNanos = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(STAGGER_MILLIS);
                } else {
                    found = served ? null : first(tried, _ -> true);
                    if (!waits) {
                        break;
                    }
                }
            }
            if (found == null) {
                awaitNews(POLL_MILLIS);
            }
        }
        trouble = tried.stream()
                .map(link -> link.address + ": " + link.verdict().reason())
                .collect(Collectors.joining("; "));
        for (GatewayLink link : tried) {
            if (!link.equals(found)) {
                link.close();
            }
        }
        return found;
    }

    private static @Nullable GatewayLink first(List<GatewayLink> links, Predicate<GatewayLink> test) {
        return links.stream()
                .filter(link -> link.admits() && test.test(link))
                .findFirst()
                .orElse(null);
    }

    /** Returns an untried address at random, so that jobs spread; that of the last gateway only at the end. */
    private @Nullable HostPort next(List<GatewayLink> tried) {
        List<HostPort> untried = Stream.concat(seeds.stream(), listed.stream())
                .distinct()
                .filter(address -> tried.stream().noneMatch(link -> link.address.equals(address)))
                .collect(Collectors.toCollection(ArrayList::new));
        Collections.shuffle(untried);
        return untried.stream()
                .min(Comparator.comparing(address -> address.equals(last)))
                .orElse(null);
    }

    private GatewayLink start(HostPort address) {
        GatewayLink link = new GatewayLink(address, dialer, tls);
        Function<Bytes, Login> login =
                key -> Login.Control.of(token.key(), key, visited.stream().anyMatch(other -> !other.equals(key)), job);
        Tunnel.daemon(() -> link.run(login, news::release));
        return link;
    }

    @Override
    public void close() {
        closed = true;
        news.release();
        GatewayLink link = current;
        if (link != null) {
            link.close();
        }
    }
}
