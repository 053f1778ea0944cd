package io.murmur.sidecar.feature.gateway;

import io.murmur.config.HostPort;
import io.murmur.protocol.call.CallEvent.Received;
import io.murmur.protocol.call.CallOutcome;
import io.murmur.protocol.host.Lifecycle;
import io.murmur.protocol.roster.Address;
import io.murmur.protocol.roster.Roster;
import io.murmur.protocol.wire.Bytes;
import io.murmur.sidecar.api.Feature;
import io.murmur.sidecar.feature.call.Workers;
import io.murmur.sidecar.feature.enrol.TeamTokens;
import io.murmur.sidecar.feature.ledger.LedgerPrefixes;
import io.murmur.sidecar.host.node.Node;
import io.murmur.sidecar.os.health.Trouble;
import io.murmur.sidecar.os.process.TaskThreads;
import io.murmur.sidecar.os.transport.Addresses;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Opens the port for jobs and members once this agent has a use for it, and decides whether jobs should stay. */
public final class Gateway implements Feature {
    private static final System.Logger LOG = System.getLogger(Gateway.class.getName());

    /** An election takes less. A lock of 15 s outlasts this and the move. */
    private static final int LEADERLESS_TICKS = 2;

    private static final long UNCOPIED_NANOS = TimeUnit.SECONDS.toNanos(5);

    /** Its jobs have moved within this time, if this gateway is the one that is cut off. */
    private static final long ALONE_NANOS = TimeUnit.SECONDS.toNanos(10);

    /** Calls at a gateway that is cut off have no response to wait for, and its jobs' locks are running out. */
    private static final Duration CUT_OFF_GRACE = Duration.ofSeconds(1);

    /** How long a stopping agent waits for one more of its jobs to find another gateway. */
    private static final Duration MOVE_WAIT = Duration.ofSeconds(3);

    private final Node node;
    private final GatewayDirectory directory;
    private final TeamTokens tokens;
    private final @Nullable LedgerPrefixes ledger;
    private final Supplier<GatewayPort> newPort;
    private volatile @Nullable GatewayPort port;
    private volatile long uncopiedNanos = System.nanoTime() - UNCOPIED_NANOS;
    private volatile long accompaniedNanos = System.nanoTime() - ALONE_NANOS;
    private volatile String failure = "it has not opened its port";
    private GatewayPort.@Nullable Opener opener;
    private int leaderlessTicks;
    private volatile boolean stopping;

    /** @param ledger null if this agent has none */
    public Gateway(
            Node node,
            GatewayDirectory directory,
            TeamTokens tokens,
            @Nullable LedgerPrefixes ledger,
            Workers workers,
            Supplier<GatewayPort> newPort) {
        this.node = node;
        this.directory = directory;
        this.tokens = tokens;
        this.ledger = ledger;
        this.newPort = newPort;
        workers.serve(MemberPasses.SERVICE, (call, respond) -> TaskThreads.start(() -> issuePass(call, respond)));
    }

    /** Lets the port open, now that the agent's other listeners have theirs. */
    public synchronized void start(GatewayPort.Opener started) {
        opener = started;
        tick();
    }

    private void issuePass(Received call, BiConsumer<CallOutcome, Bytes> respond) {
        GatewayPort open = port;
        if (open == null || !open.isOpen()) {
            respond.accept(CallOutcome.NOT_SERVED, Bytes.utf8(failure));
        } else {
            respond.accept(
                    CallOutcome.OK,
                    open.passes
                            .issue(call, Addresses.text(node.hostAddress()), open.tlsKey())
                            .encode());
        }
    }

    /** Returns the connected jobs, or null if this agent is no gateway. */
    public @Nullable ConnectedJobs jobs() {
        GatewayPort open = port;
        return open == null ? null : open.jobs;
    }

    public boolean isStopping() {
        return stopping;
    }

    /** Returns whether another lasting member is live. */
    public boolean hasPeer() {
        Roster roster = node.view().roster();
        return roster.live() - roster.ephemeral() > 1;
    }

    /** Returns whether its last peer has just died, or seems to have. Its jobs may then be about to move to that one. */
    public boolean mayBeCutOff() {
        return !hasPeer() && node.view().roster().dead() > 0 && System.nanoTime() - accompaniedNanos < ALONE_NANOS;
    }

    /** Notes that no peer has confirmed a job's write, which is the first sign of being cut off. */
    public void onUncopied() {
        uncopiedNanos = System.nanoTime();
        TaskThreads.start(this::tick);
    }

    @Override
    public synchronized void tick() {
        if (hasPeer()) {
            accompaniedNanos = System.nanoTime();
        }
        boolean wanted = ledger != null || (tokens.exist() && tokens.isIssuer());
        if (opener == null || !node.config().gateway().enabled() || (port == null && !wanted)) {
            return;
        }
        GatewayPort own = port == null ? newPort.get() : port;
        port = own;
        if (own.isOpen() || (!stopping && open(own, opener))) {
            if (!stopping) {
                directory.publish(ledger != null, address());
            }
            own.passes.tick();
            if (tokens.exist()) {
                var _ = tokens.refresh();
                own.jobs.follow(stance());
            }
        }
    }

    private boolean open(GatewayPort own, GatewayPort.Opener with) {
        try {
            InetSocketAddress bind = node.config().agent().bind().resolve();
            own.open(
                    with,
                    bind.getPort() == 0
                            ? new InetSocketAddress(
                                    bind.getAddress(), node.hostAddress().port())
                            : bind);
            LOG.log(System.Logger.Level.INFO, "this agent is a gateway, on TCP at " + address());
            node.troubles().clear(Trouble.GATEWAY, "the gateway's port is open");
        } catch (IllegalArgumentException | UnknownHostException e) {
            String next = e.getMessage() + ". Free that port, give agent.bind another, or set gateway.enabled to false";
            if (tokens.exist()) {
                node.troubles().raise(Trouble.GATEWAY, "teams' jobs cannot use this agent: " + next);
            } else if (!next.equals(failure)) {
                LOG.log(System.Logger.Level.WARNING, "other members cannot use this agent's ledger: " + next);
            }
            failure = next;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return own.isOpen();
    }

    private HostPort address() {
        String advertised = node.config().gateway().advertise();
        Address own = node.hostAddress();
        return HostPort.parse(advertised.isEmpty() ? Addresses.text(own) : advertised, own.port());
    }

    private Stance stance() {
        List<GatewayDirectory.Listing> serving = directory.serving();
        List<HostPort> addresses =
                serving.stream().map(GatewayDirectory.Listing::address).toList();
        Duration drain = Duration.ofNanos(node.config().api().drain().nanos());
        leaderlessTicks = ledger == null || ledger.isAvailable() ? 0 : leaderlessTicks + 1;
        if (stopping) {
            return new Stance(false, "it is stopping", drain, addresses);
        }
        if (node.view().stage() != Lifecycle.READY || !node.troubles().ready()) {
            return new Stance(false, "it is not ready", CUT_OFF_GRACE, addresses); // it may not know of a stop
        }
        if (!serving.isEmpty()
                && serving.stream().noneMatch(each -> each.id() == node.self().id())) {
            return new Stance(false, "other agents are the gateways", drain, addresses);
        }
        // Jobs that find no better gateway stay, because the fault may be that of all the others.
        return new Stance(true, doubt(), CUT_OFF_GRACE, addresses);
    }

    private String doubt() {
        if (leaderlessTicks > LEADERLESS_TICKS) {
            return "its ledger has no leader";
        }
        boolean cutOff = System.nanoTime() - uncopiedNanos < UNCOPIED_NANOS
                || mayBeCutOff()
                || !node.troubles().reason(Trouble.ISOLATED).isEmpty();
        return cutOff ? "it reaches no other agent" : "";
    }

    /** Sends the jobs elsewhere. Their workers then finish their calls like all others. */
    @Override
    public void drain() {
        synchronized (this) {
            stopping = true;
            tick();
        }
        ConnectedJobs jobs = jobs();
        if (jobs == null) {
            return;
        }
        boolean hasSuccessor = directory.serving().stream()
                .anyMatch(each -> each.id() != node.self().id());
        long endNanos = System.nanoTime() + node.config().api().drain().nanos();
        long movedNanos = System.nanoTime();
        for (long staying = Long.MAX_VALUE; hasSuccessor && staying > 0; ) {
            long before = staying;
            staying = jobs.all().stream().filter(job -> !job.isMoving()).count();
            long nowNanos = System.nanoTime();
            movedNanos = staying < before ? nowNanos : movedNanos;
            if (nowNanos - endNanos > 0 || nowNanos - movedNanos > MOVE_WAIT.toNanos()) {
                return;
            }
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(10));
        }
    }

    @Override
    public synchronized void leave() {
        if (port != null) {
            directory.withdraw();
        }
    }

    @Override
    public synchronized void close() {
        stopping = true;
        opener = null;
        if (port != null) {
            port.close();
            port = null;
        }
    }
}
