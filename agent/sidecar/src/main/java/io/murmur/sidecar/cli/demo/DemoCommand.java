package io.murmur.sidecar.cli.demo;

import io.murmur.config.Config;
import io.murmur.config.HostPort;
import io.murmur.protocol.agent.Outcome;
import io.murmur.protocol.state.Scope;
import io.murmur.sidecar.host.node.Node;
import io.murmur.sidecar.host.store.EphemeralStore;
import io.murmur.sidecar.os.health.Troubles;
import io.murmur.sidecar.os.transport.Addresses;
import io.murmur.sidecar.os.transport.EventLoops;
import io.murmur.sidecar.trust.pair.Admission;
import io.murmur.sidecar.trust.proof.NotProvedException;
import io.murmur.sidecar.trust.security.Keyring;
import io.murmur.sidecar.trust.security.OwnerKey;
import io.netty.channel.EventLoopGroup;
import java.io.IOException;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** Runs five agents in this process, over real sockets. They differ from deployed agents only in having no disk and no API. */
@Command(
        name = "demo",
        subcommands = ExchangeCommand.class,
        description = {
            "Run a swarm of five agents on this machine.",
            "Shows membership, gossip, failure detection and a proof that verifies offline."
        })
public final class DemoCommand implements Callable<Integer> {
    private static final List<String> NAMES = List.of("ada", "ben", "cleo", "dan", "eve");
    private static final int VICTIM = 3;
    private static final String KEY = "greeting";
    private static final String VALUE = "hello, swarm";
    private static final long TIMEOUT_SECONDS = 20;

    @Spec
    private CommandSpec spec = CommandSpec.create();

    private final List<Node> nodes = new ArrayList<>();
    private final List<OwnerKey> keys = new ArrayList<>();
    private final List<DemoObserver> observers = new ArrayList<>();

    @Override
    public Integer call() throws InterruptedException {
        EventLoopGroup loops = EventLoops.of(Config.DEFAULT.transport().sockets(), NAMES.size(), "murmur-demo");
        try {
            join(loops);
            write();
            crash();
            DemoProof.show(nodes, keys, KEY, this::print);
            print("Done: five real agents, over UDP on loopback.");
            return 0;
        } catch (TimeoutException e) {
            print("FAILED: timed out after " + TIMEOUT_SECONDS + " s");
            return 1;
        } catch (ExecutionException | IOException | NotProvedException e) {
            print("FAILED: " + e.getMessage());
            return 1;
        } finally {
            nodes.forEach(Node::close);
            loops.shutdownGracefully(0, 1, TimeUnit.SECONDS).syncUninterruptibly();
        }
    }

    private void join(EventLoopGroup loops) throws InterruptedException, ExecutionException, TimeoutException {
        print("1. Five agents start, and join through one seed.");
        Keyring keyring = Keyring.of("demo", List.of(Keyring.generate(new SecureRandom())));
        long lastStart = 0;
        for (String name : NAMES) {
            DemoObserver observer = new DemoObserver(NAMES.size());
            EphemeralStore store =
                    new EphemeralStore(Config.DEFAULT.limits().contents().bytes());
            lastStart = System.nanoTime();
            nodes.add(Node.start(
                    config(name), keyring, store, loops.next(), List.of(observer), new Troubles(), Admission.OPEN));
            keys.add(store.owner());
            observers.add(observer);
        }
        print("   Membership converges in " + awaitAll(lastStart, DemoObserver::allMembers) + ".");
    }

    private Config config(String name) {
        Config base = Config.DEFAULT;
        List<HostPort> seeds = nodes.isEmpty()
                ? List.of()
                : List.of(HostPort.parse(Addresses.text(nodes.getFirst().self().address())));
        Config.Agent agent = new Config.Agent(
                name, new HostPort("127.0.0.1", 0), "", seeds, base.agent().leave());
        return base.with(agent);
    }

    private void write() throws InterruptedException, ExecutionException, TimeoutException {
        print("2. " + NAMES.getFirst() + " writes " + KEY + " = \"" + VALUE + "\".");
        long start = System.nanoTime();
        Outcome outcome = nodes.getFirst()
                .put(DevSwarm.bytes(KEY), DevSwarm.bytes(VALUE), Scope.SWARM)
                .get(TIMEOUT_SECONDS, TimeUnit.SECONDS);
        if (!(outcome instanceof Outcome.Written)) {
            throw new ExecutionException("the write was rejected: " + outcome, null);
        }
        print("   Gossip delivers it to all five in " + awaitAll(start, observer -> observer.entry(KEY)) + ".");
    }

    private void crash() throws InterruptedException, ExecutionException, TimeoutException {
        print("3. " + NAMES.get(VICTIM) + " crashes.");
        Node victim = nodes.get(VICTIM);
        long start = System.nanoTime();
        victim.kill();
        long id = victim.self().id();
        String elapsed = awaitAll(start, observer -> observer.death(id));
        print("   The other four declare it dead within " + elapsed + ".");
    }

    /** Waits until every running agent has observed an event, and returns how long the slowest took. */
    private String awaitAll(long startNanos, Function<DemoObserver, CompletableFuture<Long>> event)
            throws InterruptedException, ExecutionException, TimeoutException {
        long slowestNanos = 0;
        for (int i = 0; i < nodes.size(); i++) {
            if (nodes.get(i).running()) {
                long observed = event.apply(observers.get(i)).get(TIMEOUT_SECONDS, TimeUnit.SECONDS);
                slowestNanos = Math.max(slowestNanos, observed - startNanos);
            }
        }
        return slowestNanos < 1e9
                ? String.format(Locale.ROOT, "%.0f ms", Math.ceil(slowestNanos / 1e6))
                : String.format(Locale.ROOT, "%.1f s", slowestNanos / 1e9);
    }

    private void print(String line) {
        spec.commandLine().getOut().println(line);
    }
}
