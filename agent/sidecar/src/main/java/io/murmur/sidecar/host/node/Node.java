package io.murmur.sidecar.host.node;

import io.murmur.config.Config;
import io.murmur.config.HeapShares;
import io.murmur.crdt.MergingValues;
import io.murmur.hierarchical.agent.Hierarchy;
import io.murmur.protocol.agent.Agent;
import io.murmur.protocol.agent.Outcome;
import io.murmur.protocol.expiry.Lifetime;
import io.murmur.protocol.flow.Lane;
import io.murmur.protocol.flow.WriteLag;
import io.murmur.protocol.flow.WriteWindow;
import io.murmur.protocol.gossip.Convergence;
import io.murmur.protocol.gossip.PublicKeyContent;
import io.murmur.protocol.handover.Confirmed;
import io.murmur.protocol.handover.HandedOver;
import io.murmur.protocol.host.Lifecycle;
import io.murmur.protocol.host.Refusal;
import io.murmur.protocol.host.Refused;
import io.murmur.protocol.host.SeedList;
import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.roster.Address;
import io.murmur.protocol.roster.Member;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.Scope;
import io.murmur.protocol.state.Writer;
import io.murmur.protocol.wire.Bytes;
import io.murmur.protocol.wire.DatagramLayout;
import io.murmur.sidecar.host.store.RestoredState;
import io.murmur.sidecar.host.store.Store;
import io.murmur.sidecar.host.write.Condition;
import io.murmur.sidecar.host.write.Writes;
import io.murmur.sidecar.os.health.Troubles;
import io.murmur.sidecar.os.transport.Addresses;
import io.murmur.sidecar.os.transport.Links;
import io.murmur.sidecar.trust.pair.Admission;
import io.murmur.sidecar.trust.pair.HostChannel;
import io.murmur.sidecar.trust.security.Keyring;
import io.murmur.sidecar.trust.security.OwnerKey;
import io.netty.channel.EventLoop;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The thread-safe facade of a running agent. Commands run on the agent's event loop and return futures. */
public final class Node implements AutoCloseable {
    private static final long STATE_POLL_MILLIS = 20;

    private volatile Config config;
    private final EventLoop loop;
    private final Store store;
    private final NettyHost host;
    private final AgentStart start;
    private final Seeds seeds;

    private final BackgroundTasks tasks;
    private final LargeValues values;
    private final OpenRequests requests;
    private final NetworkWatch network;
    private final AddressWatch address;
    private final PatternWatch patterns;
    private final Troubles troubles;
    private final Durability durability;
    private final MemoryBudget budget;
    private final CompletableFuture<Void> left;
    private final CompletableFuture<HandedOver> handedOver;
    private volatile Member self;
    private volatile AdvertisedAddress offered;
    private volatile boolean stopped;
    /** Confined to the resolver's thread. */
    private @Nullable SeedList appliedSeeds;

    private Node(
            Config config,
            EventLoop loop,
            Store store,
            NettyHost host,
            AgentStart start,
            Member self,
            AdvertisedAddress offered,
            NodeObservers observers,
            Troubles troubles) {
        this.config = config;
        this.loop = loop;
        this.store = store;
        this.host = host;
        this.start = start;
        this.seeds = observers.seeds();

        this.self = self;
        this.offered = offered;
        this.address = observers.address();
        this.tasks = observers.tasks();
        this.values = new LargeValues(store.contents(), observers.requests().contents(), this);
        this.requests = observers.requests();
        this.network = observers.network();
        this.patterns = observers.patterns();
        this.troubles = troubles;
        this.durability = new Durability(config, store, troubles, host.saves);
        this.budget = new MemoryBudget(this, store, HeapShares.of(config));
        this.left = observers.left();
        this.handedOver = observers.handedOver();
    }

    /**
     * Starts an agent. On return, its socket is bound and it is contacting its seeds.
     *
     * @param loop runs the agent; several agents may share one
     * @param store closed with the node
     * @param troubles receives the agent's health problems
     */
    public static Node start(
            Config config,
            Keyring keyring,
            Store store,
            EventLoop loop,
            List<Observer> observers,
            Troubles troubles,
            Admission admission,
            Protocols protocols,
            Traces traces)
            throws InterruptedException {
        NodeObservers own = NodeObservers.of(config, store, troubles);
        RestoredState restored = store.restored();
        NettyHost host = new NettyHost(
                config, keyring, admission, store, loop, own.after(observers, config, troubles), protocols, traces);
        try {
            SeedList first = own.seeds().resolve();
            Links links = Links.now();
            InetSocketAddress bound = host.port().bound();
            AdvertisedAddress address = AdvertisedAddress.of(
                            config.agent().advertise(), bound, first.configured(), links)
                    .log();
            boolean wildcard = bound.getAddress().isAnyLocalAddress();
            host.port().respondFrom(wildcard ? address.ambiguous(links) : List.of());
            own.address().start(address.address());
            AgentStart start = new AgentStart(config, store, host, admission, protocols.extension(config, store));
            Member self = start.self(address.address(), Member.following(restored.incarnation(), config.ephemeral()));
            store.saveIncarnation(self.incarnation());
            Node node = new Node(config, loop, store, host, start, self, address, own, troubles);
            own.identity().onGone(() -> own.tasks().onResolver(node::resume));
            loop.submit(() -> start.start(self, restored, first, address)).sync();
            own.patterns().start(() -> node.view().roster().live());
            store.track(() -> node.view().savedState());
            own.tasks().start(node, own.seeds(), wildcard, config);
            return node;
        } catch (RuntimeException | InterruptedException e) {
            host.port().close();
            throw e;
        }
    }

    /** Returns the name of an agent with this configuration. */
    public static String name(Config config) {
        return AgentName.of(config.agent().name(), Member.NAME_BYTES_MAX);
    }

    /**
     * Restarts an agent that went silent for a duplicate identity, now that the duplicate is gone. Blocks, so it must
     * not run on the event loop.
     */
    private void resume() {
        View last = view();
        if (stopped || last.lifecycle() != Lifecycle.SILENT) {
            return;
        }
        RestoredState restored = last.restored(self);
        Member next = self.aliveAfter(restored.incarnation());
        store.saveIncarnation(next.incarnation());
        SeedList first = seeds.resolve();
        appliedSeeds = first;
        onLoop(
                () -> {
                    if (!stopped) {
                        self = next;
                        address.start(next.address());
                        start.start(next, restored, first, offered);
                    }
                },
                new CompletableFuture<>());
    }

    // --- state -----------------------------------------------------------------------------------------------------

    /** Returns the agent's member record, with its current address and the incarnation it started with. */
    public Member self() {
        Address current = address.address();
        return current.equals(self.address()) ? self : self.at(current);
    }

    public AddressWatch address() {
        return address;
    }

    /** Returns the configured address, or else the machine's own. Unlike the advertised one, it is never a relay's. */
    public Address hostAddress() {
        return offered.address();
    }

    /** Returns the identity under which owned keys list this agent as a writer. */
    public Writer writer() {
        return store.owner().writer();
    }

    public Bytes publicKey() {
        return store.owner().publicKey();
    }

    /** Blocks while the agent {@linkplain View#awaitsState awaits its first state}. Returns false after the timeout. */
    public boolean awaitState(Duration timeout) throws InterruptedException {
        for (long left = timeout.toMillis(); view().awaitsState(); left -= STATE_POLL_MILLIS) {
            if (left <= 0) {
                return false;
            }
            Thread.sleep(STATE_POLL_MILLIS);
        }
        return true;
    }

    public ExpectedWrites expectedWrites() {
        return host.recent.expected;
    }

    public Config config() {
        return config;
    }

    public HostChannel channel() {
        return host.channel();
    }

    public NetworkWatch network() {
        return network;
    }

    public PatternWatch patterns() {
        return patterns;
    }

    /**
     * Applies the reloadable settings and keys. Completes when they are in effect.
     *
     * @param next a configuration that differs from {@link #config()} only in reloadable settings
     */
    public CompletableFuture<Void> reload(Config next, Keyring keyring) {
        config = next;
        seeds.configure(next.agent().join());
        tasks.onResolver(() -> seeds(seeds.resolve()));
        if (seeds.hasNames()) {
            tasks.resolvePeriodically(next);
        }
        CompletableFuture<Void> applied = new CompletableFuture<>();
        onLoop(
                () -> {
                    host.reload(next, keyring);
                    applied.complete(null);
                },
                applied);
        return applied;
    }

    public Durability durability() {
        return durability;
    }

    public MemoryBudget budget() {
        return budget;
    }

    public Troubles troubles() {
        return troubles;
    }

    /** Returns an immutable snapshot of the agent's current state. */
    public View view() {
        View view = host.view();
        if (view == null) {
            throw new IllegalStateException("a started node always has a view");
        }
        return view;
    }

    /** Returns the agent's time in nanoseconds. It is monotonic and includes time spent suspended. */
    public long nowNanos() {
        return host.nowNanos();
    }

    /** Returns how long an agent may now be away and still find the tombstones that it missed. */
    public Duration horizon() {
        return Duration.ofNanos(host.horizonNanos());
    }

    /** Returns the longest time by which the agent was late since the last call. */
    public long takeStallNanos() {
        return host.takeStallNanos();
    }

    /** Returns whether any write has had to wait since the last call. */
    boolean takeHasWaited() {
        return host.takeHasWaited();
    }

    /** Returns how far the other agents are behind this one's writes. */
    public WriteLag writeLag() {
        return host.writeLag();
    }

    /** Converts the agent's time to milliseconds since the Unix epoch. */
    public long wallMillis(long nanos) {
        return host.wallMillis(nanos);
    }

    /**
     * Adds a listener that is called when the group's leader changes or renews its lease. It runs on the event loop and
     * must not block. It must detect lease expiry itself, because the event loop may stall.
     */
    public void addLeadershipListener(Runnable listener) {
        host.leadership.add(listener);
    }

    public void removeLeadershipListener(Runnable listener) {
        host.leadership.remove(listener);
    }

    // --- commands --------------------------------------------------------------------------------------------------

    public Writes writes() {
        return new Writes(this::write);
    }

    /** Writes a value. Completes once the write is visible to local reads. */
    public CompletableFuture<Outcome> put(byte[] key, byte[] value, Scope scope) {
        return writes().put(key, value, scope, Condition.NONE);
    }

    /** Writes a large value, which is gossiped by reference. Blocks. */
    public CompletableFuture<Outcome> putLarge(
            byte[] key, byte[] value, Scope scope, Lifetime lifetime, Condition condition) {
        return values.write(key, value, scope, lifetime, condition);
    }

    /** Completes with a reference's value, fetched from another agent if necessary, or with null if no agent has it. */
    public CompletableFuture<@Nullable Bytes> content(Entry reference) {
        if (reference.referenceBytes() > Math.min(budget.readableBytes(), DatagramLayout.TOTAL_MAX)) {
            return CompletableFuture.completedFuture(store.contents().get(reference.reference()));
        }
        return values.read(reference.reference(), () -> execute((agent, now) -> agent.fetch(now, reference)));
    }

    /** Fetches a member's public key and completes with its writer identity, or with null if it does not respond. */
    public CompletableFuture<@Nullable Writer> writer(long member) {
        return publicKey(member).<@Nullable Writer>thenApply(key -> key == null ? null : OwnerKey.writerOf(key));
    }

    /** Fetches a member's public key. Completes with null if it does not respond. */
    public CompletableFuture<@Nullable Bytes> publicKey(long member) {
        return values.read(PublicKeyContent.of(member), () -> execute((agent, now) -> agent.fetchKey(now, member)));
    }

    /** Removes the large values that no entry refers to. An owner that returns serves its own again. */
    CompletableFuture<Boolean> sweep() {
        return execute((agent, _) -> {
                    host.evict(agent::refersTo);
                    return true;
                })
                .exceptionally(_ -> false); // a stopped agent needs no room
    }

    /**
     * Completes with the number of agents that have saved one of this agent's entries, including itself, once it reaches
     * {@code wanted} or the timeout passes.
     */
    public CompletableFuture<Integer> awaitCopies(Entry entry, int wanted, long timeoutNanos) {
        return awaitCopies(List.of(entry), wanted, timeoutNanos);
    }

    public CompletableFuture<Integer> awaitCopies(List<Entry> entries, int wanted, long timeoutNanos) {
        return await((agent, now) -> host.saves.confirm(agent, now, entries, wanted, timeoutNanos))
                .thenApply(Confirmed::copies);
    }

    /**
     * Estimates how far the group has converged on the entry with a key hash. Completes with null if there is no data.
     */
    public CompletableFuture<Convergence.@Nullable Estimate> convergence(Hash keyHash) {
        return execute((agent, now) -> agent.convergence(now, keyHash));
    }

    public OpenQueries queries() {
        return requests.queries();
    }

    public Gathers gathers() {
        return new Gathers(this, requests.gathers());
    }

    /** Counts the swarm's agents, and those that have the same state. */
    public CompletableFuture<Counted> count() {
        CompletableFuture<Counted> result = new CompletableFuture<>();
        return execute((agent, now) -> requests.counts().start(agent, now, result))
                .thenCompose(_ -> result);
    }

    /** Updates the agent's seed addresses. Runs on the resolver's thread. */
    void seeds(SeedList seeds) {
        if (!seeds.equals(appliedSeeds)) {
            appliedSeeds = seeds;
            // failure is ignored: a stopped agent needs no seeds
            onLoop(() -> host.seeds(seeds), new CompletableFuture<>());
        }
    }

    /** Passes a change of the machine's addresses on to the agent. Runs on the resolver's thread. */
    void refreshAddresses(SeedList known) {
        InetSocketAddress bound = host.port().bound();
        if (stopped || !bound.getAddress().isAnyLocalAddress()) {
            return;
        }
        Links links = Links.now();
        AdvertisedAddress next = offered.refresh(config().agent().advertise(), bound, known.configured(), links);
        host.port().respondFrom(next.ambiguous(links));
        if (!next.equals(offered)) {
            offered = next;
            var _ = execute((agent, now) -> {
                next.applyTo(agent.paths(now));
                return true;
            });
        }
    }

    /** Reports a refusal to the agent's observers, as its kernel does. */
    public void refuse(long member, Refusal reason) {
        onLoop(() -> host.observe(new Refused(member, reason)), new CompletableFuture<>());
    }

    /** Takes a dead member out of service. Completes with whether it is now out of service. */
    public CompletableFuture<Boolean> dismiss(long member) {
        return execute((agent, now) -> agent.dismiss(now, member));
    }

    /** Forgets a lost group throughout the swarm. Completes with false if it is not lost. */
    public CompletableFuture<Boolean> forgetGroup(long group) {
        return execute((agent, now) -> agent.extension() instanceof Hierarchy tree && tree.forgetGroup(now, group));
    }

    /**
     * Leaves the swarm. Completes when the other members have been notified, and the handover has ended.
     *
     * @param drainNanos the longest wait for a peer to confirm the agent's entries and values
     */
    public CompletableFuture<HandedOver> leave(long drainNanos) {
        CompletableFuture<Boolean> leaving = execute((agent, now) -> {
            if (!config.store().keepsState()) {
                agent.leave(now, drainNanos);
            } else {
                agent.leaveWithState(now, drainNanos);
            }
            return true;
        });
        // An agent that is silent for a duplicate identity cannot hand over.
        return leaving.thenCompose(_ -> left).thenApply(_ -> handedOver.getNow(HandedOver.COMPLETE));
    }

    /** Ends the handover of a leaving agent, with whatever is still unconfirmed. */
    public void cancelHandover() {
        var _ = execute((agent, _) -> {
            agent.cancelHandover();
            return true;
        });
    }

    /** Returns whether the handover of a leaving agent has ended. */
    public boolean hasHandedOver() {
        return handedOver.isDone();
    }

    /** Runs a command of a program on the event loop. Unlike a {@link #write}, it does not wait for agent or disk. */
    public <T extends @Nullable Object> CompletableFuture<T> run(BiFunction<Agent, Long, T> command) {
        CompletableFuture<T> result = execute(command);
        var _ = result.thenRun(tasks::saveSoon); // an addition to a counter may not change the view
        return result;
    }

    /** Returns a task that stays in the current thread's trace, on whichever thread it runs. */
    public Runnable inTrace(Runnable task) {
        return host.traces().bind(task);
    }

    /** Runs a command on the event loop, in the current thread's trace. */
    public <T extends @Nullable Object> CompletableFuture<T> execute(BiFunction<Agent, Long, T> command) {
        CompletableFuture<T> result = new CompletableFuture<>();
        BiFunction<Agent, Long, T> bound = host.traces().bind(command);
        onLoop(() -> result.complete(host.command(bound::apply)), result);
        return result;
    }

    /** Runs a command, and again in the same trace after a sync if its result says that the disk was slow. */
    public <T> CompletableFuture<T> executeWithRetry(BiFunction<Agent, Long, T> command, Predicate<T> isLate) {
        BiFunction<Agent, Long, T> bound = host.traces().bind(command);
        return durability.withRetry(() -> execute(bound), isLate);
    }

    /**
     * Runs a command that writes some entries, once the agent is ready. Completes as {@code store.sync} demands.
     *
     * @param key that of the first entry, which determines the {@link Lane}
     * @param bytes the length of their values
     */
    public <T> CompletableFuture<T> write(byte[] key, int entries, int bytes, BiFunction<Agent, Long, T> command) {
        NotPersistedException rejection = durability.rejection();
        if (rejection != null) {
            return CompletableFuture.failedFuture(rejection);
        }
        CompletableFuture<CompletableFuture<T>> applied = new CompletableFuture<>();
        BiFunction<Agent, Long, T> bound = host.traces().bind(command);
        BooleanSupplier lease = WriteLease.ofThread();
        NettyHost.Command<CompletableFuture<T>> write = (agent, now) -> lease.getAsBoolean()
                ? durability.write(bound, agent, now)
                : CompletableFuture.failedFuture(new WriteLease.Expired());
        int lane = Lane.of(key, entries);
        onLoop(() -> host.write(lane, WriteWindow.units(entries, bytes), write, applied), applied);
        return applied.thenCompose(acknowledged -> {
            tasks.saveSoon(); // an addition to a counter may not change the view
            return acknowledged;
        });
    }

    /** Writes the changes that the kernel has only buffered. */
    public CompletableFuture<Boolean> flush() {
        return execute((agent, now) -> MergingValues.of(agent).flush(agent, now));
    }

    /** Completes once all writes so far, also buffered ones, are saved as {@code store.sync} demands. */
    public CompletableFuture<Boolean> synced() {
        if (!durability.waits()) {
            return CompletableFuture.completedFuture(true);
        }
        return await((agent, now) -> {
            var _ = MergingValues.of(agent).flush(agent, now);
            return durability.acknowledgeAll(agent, now);
        });
    }

    /** Runs a command that starts a wait, and completes when that ends. */
    @SuppressWarnings("FutureReturnValueIgnored") // the nested future is the result
    private <T> CompletableFuture<T> await(BiFunction<Agent, Long, CompletableFuture<T>> command) {
        return execute(command).thenCompose(result -> result);
    }

    private void onLoop(Runnable task, CompletableFuture<?> result) {
        try {
            loop.execute(() -> {
                try {
                    task.run();
                } catch (RuntimeException e) {
                    result.completeExceptionally(e);
                }
            });
        } catch (RejectedExecutionException e) {
            result.completeExceptionally(e);
        }
    }

    public boolean running() {
        return !stopped;
    }

    /** Stops as a crash would: other members are not notified, and unsaved data is lost. */
    public void kill() {
        stop();
        store.abandon();
    }

    /** Returns whether the last save of a stopped agent has failed. The store has logged the cause. */
    public boolean hasLostWrites() {
        return stopped && store.isFailing();
    }

    /** Saves the agent's state and stops. Call {@link #leave} first to notify the other members. */
    @Override
    public void close() {
        if (stopped) {
            return;
        }
        try {
            stop();
        } finally {
            store.close();
        }
    }

    private void stop() {
        stopped = true;
        tasks.stop();
        loop.submit(host::stop).syncUninterruptibly();
        host.port().close();
    }

    /** Returns the agent's name, id and address in human-readable form. */
    @Override
    public String toString() {
        return self.name() + " " + HexFormat.of().toHexDigits(self.id()) + " at " + Addresses.text(self.address());
    }
}
