package io.murmur.sidecar.feature.enrol;

import io.murmur.config.HostPort;
import io.murmur.config.text.Formats;
import io.murmur.protocol.roster.Address;
import io.murmur.protocol.wire.Bytes;
import io.murmur.sidecar.feature.enrol.JoinException.Reason;
import io.murmur.sidecar.os.transport.Addresses;
import io.murmur.sidecar.trust.security.OwnerKey;
import io.murmur.sidecar.trust.security.SealedBox;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.nio.channels.UnsupportedAddressTypeException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Exchanges a join token for a {@link Grant}, without a running agent. It asks one address at a time, so that two
 * issuers rarely count the same agent.
 */
public final class Joining {
    private static final long WAIT_MILLIS_MIN = 500;
    private static final long WAIT_MILLIS_MAX = 1_500;

    /** How long refusals must last, because a new token may not have reached an issuer, or another may be slow. */
    private static final Duration REFUSAL_TIMEOUT = Duration.ofSeconds(10);

    private static final int REFERRED_MAX = 16;

    private final JoinToken token;
    private final OwnerKey agent;
    private final String name;
    private final List<HostPort> seeds;
    private final InstantSource clock;
    private final Consumer<String> progress;
    private final SealedBox box = new SealedBox();
    private final JoinSeal seal;
    private final long startNanos = System.nanoTime();

    /** By the address that they are bound to. */
    private final Map<InetSocketAddress, DatagramSocket> sockets = new HashMap<>();

    private final Deque<Address> round = new ArrayDeque<>();
    private final Set<Address> referred = new HashSet<>();
    private final Set<String> reported = new HashSet<>();
    private final Set<String> unroutable = new TreeSet<>();

    /** The most telling response so far. */
    private @Nullable JoinException refusal;

    private boolean resolved;
    private boolean silence;

    Joining(
            JoinToken token,
            OwnerKey agent,
            String name,
            List<HostPort> moreSeeds,
            InstantSource clock,
            Consumer<String> progress) {
        this.token = token;
        this.agent = agent;
        this.name = name;
        this.seeds = Stream.concat(moreSeeds.stream(), token.seeds().stream())
                .distinct()
                .toList();
        this.clock = clock;
        this.progress = progress;
        this.seal = new JoinSeal(box.publicKey(), agent.publicKey());
    }

    /**
     * Blocks until an issuer grants a passport. Repeating the call with the same agent takes no further use of the
     * token.
     *
     * @param moreSeeds asked beside those of the token
     * @param timeout zero to wait until an issuer grants or refuses for good
     * @param progress receives a line for each new reason to keep waiting
     * @throws JoinException if the token is refused, or the time is up
     * @throws IOException if there is no socket, or the thread is interrupted
     */
    public static Grant enrol(
            JoinToken token,
            OwnerKey agent,
            String name,
            List<HostPort> moreSeeds,
            Duration timeout,
            Consumer<String> progress)
            throws IOException {
        return new Joining(token, agent, name, moreSeeds, InstantSource.system(), progress).run(timeout);
    }

    Grant run(Duration timeout) throws IOException {
        if (!token.deliversKeys()) {
            throw new JoinException(
                    Reason.MALFORMED,
                    "this join token works only together with the swarm's key: put it in security.joinToken, or create"
                            + " one at an issuer with security.deliverKey");
        }
        try {
            return askUntil(timeout);
        } finally {
            sockets.values().forEach(DatagramSocket::close);
        }
    }

    private Grant askUntil(Duration timeout) throws IOException {
        for (long waitMillis = WAIT_MILLIS_MIN; ; waitMillis = Math.min(waitMillis * 3 / 2, WAIT_MILLIS_MAX)) {
            startRound();
            do {
                long millis = waitMillis + ThreadLocalRandom.current().nextLong(waitMillis);
                Duration end = elapsed().plusMillis(millis);
                Grant grant = ask(round.poll(), timeout.isZero() || end.compareTo(timeout) < 0 ? end : timeout);
                if (grant != null) {
                    return grant;
                }
                if (!timeout.isZero() && elapsed().compareTo(timeout) >= 0) {
                    throw failure();
                }
            } while (!round.isEmpty());
            JoinException failure = failure();
            // Anyone who sees a request can forge an Unknown, so it ends the attempt only if no address stays silent.
            boolean refusedByAll =
                    !timeout.isZero() && !silence && refusal != null && failure.reason() != Reason.UNAVAILABLE;
            boolean endsSoon = refusedByAll || failure.reason() == Reason.EXPIRED;
            if (endsSoon && elapsed().compareTo(REFUSAL_TIMEOUT) >= 0) {
                throw failure;
            }
            if (!endsSoon
                    && waitMillis > WAIT_MILLIS_MIN
                    && reported.add(failure.reason().name())) {
                progress.accept("still trying: " + failure.getMessage());
            }
        }
    }

    private Duration elapsed() {
        return Duration.ofNanos(System.nanoTime() - startNanos);
    }

    /** Resolves the names again, and shuffles the addresses to spread a fleet over the issuers. */
    private void startRound() {
        List<Address> addresses = new ArrayList<>(resolve(seeds));
        resolved = !addresses.isEmpty();
        silence = !resolved;
        referred.stream().filter(other -> !addresses.contains(other)).toList().forEach(addresses::add);
        Collections.shuffle(addresses);
        round.addAll(addresses);
    }

    /** Returns all addresses of the seeds that resolve. Blocks. */
    static List<Address> resolve(List<HostPort> seeds) {
        return seeds.stream()
                .flatMap(seed -> {
                    try {
                        return seed.resolveAll().stream();
                    } catch (UnknownHostException e) {
                        return Stream.empty();
                    }
                })
                .map(Addresses::of)
                .distinct()
                .toList();
    }

    /** Sends a request, and waits until a time since the start. A late response to an earlier one counts too. */
    private @Nullable Grant ask(@Nullable Address to, Duration end) throws IOException {
        DatagramSocket socket = socketFor(to);
        boolean sent = to != null && send(socket, to);
        boolean responded = false;
        DatagramPacket packet = new DatagramPacket(new byte[JoinRequest.BYTES], JoinRequest.BYTES);
        // The last wait of a round is its backoff.
        while ((round.isEmpty() || (sent && !responded)) && receive(socket, packet, end)) {
            Bytes datagram = Bytes.copyOf(packet.getData(), 0, packet.getLength());
            JoinResponse response = seal.open(datagram, box, token::belongsTo);
            responded |= response != null;
            Grant grant = handle(Addresses.of((InetSocketAddress) packet.getSocketAddress()), response);
            if (grant != null) {
                return grant;
            }
        }
        silence |= sent && !responded;
        if (to != null && !responded) {
            referred.remove(to); // the former address of an issuer would delay every round
        }
        return null;
    }

    /** A seed on loopback needs no socket that other machines can reach. */
    private DatagramSocket socketFor(@Nullable Address to) throws IOException {
        InetAddress host = to == null
                ? InetAddress.getLoopbackAddress()
                : Addresses.socket(to).getAddress();
        InetSocketAddress local = host.isLoopbackAddress()
                ? new InetSocketAddress(InetAddress.ofLiteral(host.getAddress().length == 4 ? "127.0.0.1" : "::1"), 0)
                : new InetSocketAddress(0);
        if (!sockets.containsKey(local)) {
            try {
                sockets.put(local, new DatagramSocket(local));
            } catch (IOException e) {
                // localhost may resolve to ::1 where IPv6 is off
                if (to == null || !host.isLoopbackAddress()) {
                    throw e;
                }
                return socketFor(null);
            }
        }
        return Objects.requireNonNull(sockets.get(local));
    }

    private boolean send(DatagramSocket socket, Address to) {
        byte[] request = JoinRequest.of(box.publicKey(), clock.millis(), agent, name, token)
                .encode()
                .toArray();
        try {
            socket.send(new DatagramPacket(request, request.length, Addresses.socket(to)));
            unroutable.remove(Addresses.text(to));
            return true;
        } catch (IOException | UnsupportedAddressTypeException e) {
            unroutable.add(Addresses.text(to));
            return false; // no route yet, or none for this family of addresses
        }
    }

    private boolean receive(DatagramSocket socket, DatagramPacket packet, Duration end) throws IOException {
        if (Thread.currentThread().isInterrupted()) {
            throw new InterruptedIOException("interrupted while waiting for an issuer");
        }
        long nanos = end.minus(elapsed()).toNanos();
        if (nanos <= 0) {
            return false;
        }
        socket.setSoTimeout((int) TimeUnit.NANOSECONDS.toMillis(nanos) + 1);
        packet.setLength(JoinRequest.BYTES);
        try {
            socket.receive(packet);
            return true;
        } catch (SocketTimeoutException e) {
            return false;
        }
    }

    private @Nullable Grant handle(Address from, @Nullable JoinResponse response) throws JoinException {
        String issuer = "the issuer at " + Addresses.text(from);
        switch (response) {
            case null -> {}
            case JoinResponse.Unknown _ ->
                note(
                        Reason.OTHER_SWARM,
                        "the join token is of another swarm, or of an authority that was replaced: " + issuer
                                + " does not know it. Create another with `murmur invite`");
            case JoinResponse.Referral referral -> {
                note(
                        Reason.UNAVAILABLE,
                        "the agent at " + Addresses.text(from) + " has no valid delegation, and no"
                                + " other issuer responds");
                referral.issuers().stream()
                        .filter(other -> referred.size() < REFERRED_MAX && referred.add(other))
                        .filter(other -> !round.contains(other))
                        .forEach(round::addFirst);
            }
            case JoinResponse.Denied denied -> deny(issuer, denied);
            case JoinResponse.Granted(Grant grant, List<Address> issuers) -> {
                // An issuer whose delegation has ended may be in other hands.
                if (clock.millis() < grant.credential().passport().untilMillis()) {
                    Stream<HostPort> listed =
                            issuers.stream().map(Address::relay).map(other -> HostPort.parse(Addresses.text(other)));
                    return grant.withSeeds(
                            Stream.concat(seeds.stream(), listed).distinct().toList());
                }
                noteClock(issuer, grant.credential().issuedMillis());
            }
        }
        return null;
    }

    private void deny(String issuer, JoinResponse.Denied denied) throws JoinException {
        String another = ": create another with `murmur invite`";
        switch (denied.denial()) {
            case EXPIRED_TOKEN -> throw new JoinException(Reason.EXPIRED, "the join token has expired" + another);
            case EXHAUSTED_TOKEN ->
                throw new JoinException(Reason.SPENT, "the join token is spent, it has no uses left" + another);
            case DELETED_TOKEN -> throw new JoinException(Reason.DELETED, "the join token was deleted" + another);
            case REVOKED ->
                throw new JoinException(
                        Reason.REVOKED, "this agent's identity is revoked: join with an empty data directory");
            case CLOCK -> noteClock(issuer, denied.millis());
            default -> note(Reason.UNAVAILABLE, issuer + " refused: " + denied.denial().explanation);
        }
    }

    private void noteClock(String issuer, long issuerMillis) {
        note(
                Reason.CLOCK,
                "a clock is wrong: this machine has " + Formats.time(clock.millis()) + ", and " + issuer + " has "
                        + Formats.time(issuerMillis));
    }

    /** Any response proves more than an {@link JoinResponse.Unknown}, and a wrong clock explains the most. */
    private void note(Reason reason, String message) {
        if (refusal == null || refusal.reason() == Reason.OTHER_SWARM || reason == Reason.CLOCK) {
            refusal = new JoinException(reason, message);
        }
    }

    private JoinException failure() {
        // Issuers forget a token some time after its end.
        if ((refusal == null || refusal.reason() == Reason.OTHER_SWARM) && clock.millis() >= token.untilMillis()) {
            return new JoinException(
                    Reason.EXPIRED,
                    "the join token has expired, at " + Formats.time(token.untilMillis())
                            + " by this machine's clock: create another with `murmur invite`");
        }
        if (refusal != null) {
            return refusal;
        }
        String asked = seeds.stream().map(HostPort::toString).collect(Collectors.joining(", "));
        return new JoinException(
                Reason.NO_RESPONSE,
                "no response from " + asked + ": " + (resolved ? advice() : "the name does not resolve"));
    }

    private String advice() {
        String ports = seeds.stream()
                .map(seed -> Integer.toString(seed.port()))
                .distinct()
                .collect(Collectors.joining(" or "));
        return (unroutable.isEmpty()
                        ? ""
                        : "this machine has no route to " + String.join(", ", unroutable)
                                + ", or its firewall blocks UDP; ")
                + "open UDP port " + ports
                + " at the issuer, in both directions, and check that it runs with security.deliverKey."
                + " If it is behind NAT, run `murmur invite --address PUBLIC_IP` there."
                + " If it has another address or is gone, name an issuer with --join";
    }
}
