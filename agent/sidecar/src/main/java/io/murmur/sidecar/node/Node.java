package io.murmur.sidecar.node;

import io.murmur.config.Config;
import io.murmur.hierarchical.voting.Decisions;
import io.murmur.hierarchical.voting.chain.VoteOutcome;
import io.murmur.protocol.agent.EntryDraft;
import io.murmur.protocol.agent.JointOutcome;
import io.murmur.protocol.agent.Outcome;
import io.murmur.protocol.ending.Lifetime;
import io.murmur.protocol.gossip.Convergence;
import io.murmur.protocol.gossip.PublicKeyContent;
import io.murmur.protocol.host.Event;
import io.murmur.protocol.host.Lifecycle;
import io.murmur.protocol.host.SeedList;
import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.roster.Member;
import io.murmur.protocol.roster.Status;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.Scope;
import io.murmur.protocol.state.Writer;
import io.murmur.protocol.wire.Bytes;
import io.murmur.sidecar.health.Troubles;
import io.murmur.sidecar.security.Keyring;
import io.murmur.sidecar.security.OwnerKey;
import io.murmur.sidecar.store.RestoredState;
import io.murmur.sidecar.store.Store;
import io.murmur.sidecar.transport.Addresses;
import io.murmur.sidecar.transport.Links;
import io.netty.channel.EventLoop;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import org.jspecify.annotations.Nullable;

/**
 * A running agent, as the rest of the process sees it. Any thread may call it. Commands run on the agent's event loop, and
 * their outcome comes back as a future.
 */
public final class Node implements AutoCloseable {
    private volatile Config config;
    private final EventLoop loop;
    private final Store store;
    private final NettyHost host;
    private final AgentStart start;
    private final Seeds seeds;
    private final BackgroundTasks tasks;
    private final LongValues values;
    private final OpenRequests requests;
    private final NetworkWatch network;
    private final PatternWatch patterns;
    private final Troubles troubles;
    private final Durability durability;
    private final CompletableFuture<Void> gone;
    private volatile Member self;
    private volatile boolean stopped;

    private Node(
            Config config,
            EventLoop loop,
            Store store,
            NettyHost host,
            AgentStart start,
            Seeds seeds,
            Member self,
            BackgroundTasks tasks,
            OpenRequests requests,
            NetworkWatch network,
            PatternWatch patterns,
            Troubles troubles,
            CompletableFuture<Void> gone) {
        this.config = config;
        this.loop = loop;
        this.store = store;
        this.host = host;
        this.start = start;
        this.seeds = seeds;
        this.self = self;
        this.tasks = tasks;
        this.values = new LongValues(store.contents(), requests.contents(), this::view);
        this.requests = requests;
        this.network = network;
        this.patterns = patterns;
        this.troubles = troubles;
        this.durability = new Durability(config.store(), store, troubles);
        this.gone = gone;
    }

    /**
     * Starts an agent. When this returns, its socket is bound and it looks for its swarm.
     *
     * @param loop runs the agent; several agents may share one
     * @param store is closed with the node
     * @param troubles takes the agent's reports of what is wrong with it
     */
    public static Node start(
            Config config, Keyring keyring, Store store, EventLoop loop, List<Observer> observers, Troubles troubles)
            throws InterruptedException {
        CompletableFuture<Void> gone = new CompletableFuture<>();
        BackgroundTasks tasks = new BackgroundTasks(store);
        List<Observer> all = new ArrayList<>(observers);
        all.add(new Farewell(gone));
        all.add(tasks);
        OpenRequests requests = OpenRequests.none();
        all.addAll(requests.observers());
        NetworkWatch network = new NetworkWatch(System::nanoTime);
        all.add(network);
        PatternWatch patterns = new PatternWatch(System::nanoTime, InstantSource.system());
        all.add(patterns);
        all.add(new ClockTrouble(troubles));
        IdentityTrouble identity = new IdentityTrouble(troubles);
        all.add(identity);
        RestoredState restored = store.restored();
        Seeds seeds = new Seeds(config.agent().join(), restored.peers());
        all.add(seeds);
        NettyHost host = new NettyHost(config, keyring, store, loop, Observer.of(all));
        try {
            SeedList first = seeds.resolve();
            AdvertisedAddress address = AdvertisedAddress.of(
                            config.agent().advertise(), host.bound(), first.addresses(), Links.now())
                    .tell();
            AgentStart start = new AgentStart(config, store, host, ExtensionFactory.of(config, store));
            Member self = start.self(address.address(), Member.following(restored.incarnation()));
            store.incarnation(self.incarnation());
            Node node = new Node(
                    config, loop, store, host, start, seeds, self, tasks, requests, network, patterns, troubles, gone);
            identity.onGone(() -> tasks.soon(node::resume));
            loop.submit(() -> start.begin(self, restored, first)).sync();
            patterns.begin(() -> node.view().roster().live());
            store.follow(() -> node.view().holdings());
            tasks.begin(node, seeds, address, config);
            return node;
        } catch (RuntimeException | InterruptedException e) {
            host.closePort();
            throw e;
        }
    }

    /** Returns the name of an agent with this configuration. */
    public static String name(Config config) {
        return Names.of(config.agent().name(), Member.NAME_BYTES_MAX);
    }

    /**
     * Starts the agent anew after another agent with its key is gone. It was silent because of that one. Not for the loop's
     * thread.
     */
    private void resume() {
        View last = view();
        if (stopped || last.lifecycle() != Lifecycle.SILENT) {
            return;
        }
        RestoredState restored = last.restored(self);
        Member next = self.with(Member.following(restored.incarnation()), Status.ALIVE);
        store.incarnation(next.incarnation());
        SeedList first = seeds.resolve();
        onLoop(
                () -> {
                    if (!stopped) {
                        self = next;
                        start.begin(next, restored, first);
                    }
                },
                new CompletableFuture<>());
    }

    // --- its state -------------------------------------------------------------------------------------------------

    /** Returns the agent as a member, with the incarnation that it started with. */
    public Member self() {
        return self;
    }

    /** Returns the agent as keys name it that only some agents may write. */
    public Writer writer() {
        return store.owner().writer();
    }

    /** Returns the agent's public key. */
    public Bytes publicKey() {
        return store.owner().publicKey();
    }

    /** Returns false until the agent first joins. Until then it cannot say that something does not exist. */
    public boolean hasJoined() {
        return seeds.joined();
    }

    public Config config() {
        return config;
    }

    /** Returns what the agent sees of its network. */
    public NetworkWatch network() {
        return network;
    }

    /** Returns what the agent sees the swarm do as a whole. */
    public PatternWatch patterns() {
        return patterns;
    }

    /**
     * Takes the settings and keys that may change while the agent runs. Completes when they are in force.
     *
     * @param next the configuration, in which only such settings differ from {@link #config()}
     */
    public CompletableFuture<Void> take(Config next, Keyring keyring) {
        config = next;
        seeds.places(next.agent().join());
        tasks.soon(() -> seeds(seeds.resolve()));
        CompletableFuture<Void> taken = new CompletableFuture<>();
        onLoop(
                () -> {
                    host.take(next, keyring);
                    taken.complete(null);
                },
                taken);
        return taken;
    }

    /** Returns what is wrong with the agent now. */
    public Troubles troubles() {
        return troubles;
    }

    /** Returns what the agent holds now. */
    public View view() {
        View view = host.view();
        if (view == null) {
            throw new IllegalStateException("a node that has started has a view");
        }
        return view;
    }

    /** Returns the agent's time in nanoseconds. It never goes back, and goes on while the machine sleeps. */
    public long nowNanos() {
        return host.nowNanos();
    }

    /** Turns a moment of the agent's time into milliseconds since the Unix epoch. */
    public long wallMillis(long nanos) {
        return host.wallMillis(nanos);
    }

    /**
     * Adds a listener that is called when the leader of the agent's group changes, or its lease is renewed. It is called on the
     * agent's loop and must not block. It must notice by itself when a lease runs out, because the loop may hang.
     */
    public void listen(Runnable onLeadership) {
        host.listen(onLeadership);
    }

    /** Removes a listener. */
    public void forget(Runnable onLeadership) {
        host.forget(onLeadership);
    }

    // --- commands -------------------------------------------------------------------------------------------------

    /** Writes a value. The future completes when the agent's own reads show it. */
    public CompletableFuture<Outcome> put(byte[] key, byte[] value, Scope scope) {
        return put(key, value, scope, Condition.NONE, Creation.UNTRACED);
    }

    /** Writes a value if a condition holds, and fails with {@link Condition.Unmet} if not. */
    public CompletableFuture<Outcome> put(
            byte[] key, byte[] value, Scope scope, Condition condition, Creation creation) {
        return write(key, scope, condition, (agent, now) -> agent.put(now, key, value, scope, creation.at(now)));
    }

    /** Writes an entry that may end by itself. */
    public CompletableFuture<Outcome> write(EntryDraft draft, Condition condition, Creation creation) {
        return write(
                draft.key().toArray(),
                draft.scope(),
                condition,
                (agent, now) -> agent.write(now, draft, creation.at(now)));
    }

    /** Writes several entries together, or none of them if a condition does not hold. No two may have one key and scope. */
    public CompletableFuture<JointOutcome> write(List<GuardedDraft> guarded, Creation creation) {
        List<EntryDraft> drafts = guarded.stream().map(GuardedDraft::draft).toList();
        return write((agent, now) -> {
            for (int i = 0; i < drafts.size(); i++) {
                EntryDraft draft = drafts.get(i);
                guarded.get(i).condition().check(agent, draft.key().toArray(), draft.scope(), i);
            }
            return agent.write(now, drafts, creation.at(now));
        });
    }

    /** Writes a value that is too long to travel with its key. */
    public CompletableFuture<Outcome> refer(
            byte[] key, byte[] value, Scope scope, Lifetime lifetime, Condition condition, Creation creation) {
        return values.write(value, content -> {
            EntryDraft.LongValue reference = new EntryDraft.LongValue(content, value.length);
            return write(new EntryDraft(Bytes.of(key), reference, scope, lifetime), condition, creation);
        });
    }

    /** Returns the value of a reference, from another agent if need be. Null if no agent has it. */
    public CompletableFuture<@Nullable Bytes> content(Entry reference) {
        return values.read(
                reference.reference(),
                reference.referenceBytes(),
                () -> ask((agent, now) -> agent.fetch(now, reference)));
    }

    /** Asks a member how keys name it that only some agents may write. Null if it does not answer. */
    public CompletableFuture<@Nullable Writer> writer(long member) {
        return values.read(
                        PublicKeyContent.of(member),
                        PublicKeyContent.BYTES,
                        () -> ask((agent, now) -> agent.fetchKey(now, member)))
                .<@Nullable Writer>thenApply(key -> key == null ? null : OwnerKey.writerOf(key));
    }

    /** Removes the long values that no entry refers to. */
    void sweep() {
        values.sweep();
    }

    /** Deletes a key. */
    public CompletableFuture<Outcome> delete(byte[] key, Scope scope, Condition condition, Creation creation) {
        return write(key, scope, condition, (agent, now) -> agent.delete(now, key, scope, creation.at(now)));
    }

    /**
     * Counts the agents that are known to hold an entry of this agent, itself included. Completes when there are as many as
     * wanted, or when the time is over.
     */
    public CompletableFuture<Integer> copies(Entry entry, int wanted, long nanosMax) {
        return CopyWaiter.await(host, loop, entry, wanted, nanosMax);
    }

    /** Estimates how far the group agrees on the entry at a place of the trie. Null if nothing is known. */
    public CompletableFuture<Convergence.@Nullable Estimate> convergence(Hash place) {
        return ask((agent, now) -> agent.convergence(place));
    }

    /** Returns the queries of this agent, and its answers to others. */
    public Inquiries inquiries() {
        return requests.inquiries();
    }

    /** Counts the agents of the swarm, and those that hold the same state. */
    public CompletableFuture<Counted> count() {
        CompletableFuture<Counted> answer = new CompletableFuture<>();
        onLoop(() -> host.command((agent, now) -> requests.counts().begin(agent, now, answer)), answer);
        return answer;
    }

    /** Tells the agent where its seeds are. */
    void seeds(SeedList seeds) {
        // nobody waits for the answer: an agent that has stopped needs no seeds
        onLoop(() -> host.seeds(seeds), new CompletableFuture<>());
    }

    /** Takes a dead member out of service. Returns whether it is out of service now. */
    public CompletableFuture<Boolean> dismiss(long member) {
        return ask((agent, now) -> agent.dismiss(now, member));
    }

    /** What the agent knows of questions and results; nothing if its swarm decides nothing. */
    public DecisionBoard decisions() {
        return host.decisions();
    }

    /** Something for an agent's part in decisions to do. */
    @FunctionalInterface
    public interface Deciding<T> {
        T by(Decisions decisions, long nowNanos);
    }

    /** Has the agent do something about decisions. Fails if its swarm decides nothing, and while it must be silent. */
    public <T> CompletableFuture<T> decide(Deciding<T> deciding) {
        return ask((agent, now) -> {
            Decisions decisions = DecisionBoard.of(agent);
            if (decisions == null || agent.lifecycle() == Lifecycle.SILENT) {
                throw NettyHost
                        .notRunning(); // a silent agent shares its key with another one, which may answer otherwise
            }
            return deciding.by(decisions, now);
        });
    }

    /** Answers a question in the agent's name. The agent waits only a moment for its disk, so it is asked again after that. */
    public CompletableFuture<VoteOutcome> vote(Hash question, int choice) {
        return durability.retried(
                () -> decide((decisions, now) -> decisions.vote(now, question, choice)),
                outcome -> outcome == VoteOutcome.NOT_SAVED);
    }

    /** Leaves the swarm. Completes when the agent has told the others. */
    public CompletableFuture<Void> leave() {
        CompletableFuture<Boolean> leaving = ask((agent, now) -> {
            agent.leave(now);
            return true;
        });
        return leaving.thenCompose(told -> gone);
    }

    /** Runs a command on the agent's loop. */
    <T extends @Nullable Object> CompletableFuture<T> ask(NettyHost.Command<T> command) {
        CompletableFuture<T> answer = new CompletableFuture<>();
        onLoop(() -> answer.complete(host.command(command)), answer);
        return answer;
    }

    private CompletableFuture<Outcome> write(
            byte[] key, Scope scope, Condition condition, NettyHost.Command<Outcome> command) {
        return write((agent, now) -> {
            condition.check(agent, key, scope, Condition.Unmet.ALONE);
            return command.on(agent, now);
        });
    }

    private <T> CompletableFuture<T> write(NettyHost.Command<T> conditional) {
        Unsaved objection = durability.objection();
        if (objection != null) {
            return CompletableFuture.failedFuture(objection);
        }
        CompletableFuture<T> outcome = new CompletableFuture<>();
        onLoop(() -> host.write(conditional, outcome), outcome);
        return outcome.thenCompose(durability::kept);
    }

    private void onLoop(Runnable task, CompletableFuture<?> answer) {
        try {
            loop.execute(() -> {
                try {
                    task.run();
                } catch (RuntimeException e) {
                    answer.completeExceptionally(e);
                }
            });
        } catch (RejectedExecutionException e) {
            answer.completeExceptionally(e);
        }
    }

    /** Returns whether the agent has not been stopped. */
    public boolean running() {
        return !stopped;
    }

    /** Stops at once, as a crash would. The others are not told, and what has not been saved is lost. */
    public void kill() {
        stop();
        store.abandon();
    }

    /** Stops at once, and saves what the agent holds. Call {@link #leave} before to tell the others. */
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
        tasks.end();
        loop.submit(host::stop).syncUninterruptibly();
        host.closePort();
    }

    /** Completes a future when the agent has left. */
    private record Farewell(CompletableFuture<Void> gone) implements Observer {
        @Override
        public void event(Event event) {
            if (event instanceof Event.LifecycleChanged(Lifecycle lifecycle) && lifecycle == Lifecycle.LEFT) {
                gone.complete(null);
            }
        }
    }

    /** Returns the name, id and address, for people. */
    @Override
    public String toString() {
        return self.name() + " " + HexFormat.of().toHexDigits(self.id()) + " at " + Addresses.text(self.address());
    }
}
