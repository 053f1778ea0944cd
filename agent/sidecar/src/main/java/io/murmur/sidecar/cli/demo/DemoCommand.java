package io.murmur.sidecar.cli.demo;

import io.murmur.config.Config;
import io.murmur.config.ConfigReader;
import io.murmur.config.text.ConfigException;
import io.murmur.sidecar.cli.base.CliCommand;
import io.murmur.sidecar.cli.base.Client;
import io.murmur.sidecar.cli.base.CommandTrace;
import io.murmur.sidecar.feature.log.Console;
import io.murmur.sidecar.host.node.Node;
import io.murmur.sidecar.host.store.StoreException;
import io.murmur.sidecar.os.transport.Addresses;
import io.murmur.sidecar.run.Sidecar;
import io.murmur.sidecar.trust.proof.NotProvedException;
import io.murmur.sidecar.trust.security.Keyring;
import io.murmur.telemetry.vocabulary.Build;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import picocli.CommandLine.Command;

/** Runs five agents in this process, over real sockets. They have no disk, and only the first has an API. */
@Command(
        name = "demo",
        subcommands = ExchangeCommand.class,
        description = {
            "Run a swarm of five agents on this machine.",
            "Shows membership, gossip with the trace of a write, failure detection and a proof that verifies offline. That proof stays in TMPDIR."
        })
public final class DemoCommand extends CliCommand {
    private static final List<String> NAMES = List.of("ada", "ben", "cleo", "dan", "eve");
    private static final int VICTIM = 3;
    private static final String KEY = "greeting";
    private static final String VALUE = "hello, swarm";
    private static final long TIMEOUT_SECONDS = 20;

    private final List<Sidecar> agents = new ArrayList<>();
    private final List<DemoObserver> observers = new ArrayList<>();

    @Override
    public Integer call() throws InterruptedException {
        Config.Log log = new Config.Log(Config.LogFormat.PLAIN, Config.LogLevel.ERROR);
        try (Console _ = Console.install(err(), log)) {
            join();
            write();
            crash();
            DemoProof.show(agents, KEY, this::print);
            print("Done: five real agents, over UDP on loopback.");
            return 0;
        } catch (TimeoutException e) {
            print("FAILED: timed out after " + TIMEOUT_SECONDS + " s");
            return 1;
        } catch (ExecutionException | IOException | StoreException | ConfigException | NotProvedException e) {
            print("FAILED: " + e.getMessage());
            return 1;
        } finally {
            agents.forEach(Sidecar::close);
        }
    }

    private void join()
            throws InterruptedException, ExecutionException, TimeoutException, IOException, StoreException,
                    ConfigException {
        print("1. Five agents start, and join through one seed.");
        Keyring keyring = Keyring.of("demo", List.of(Keyring.generate(new SecureRandom())));
        long lastStart = 0;
        for (String name : NAMES) {
            DemoObserver observer = new DemoObserver(NAMES.size());
            lastStart = System.nanoTime();
            agents.add(Sidecar.start(config(name), keyring, Build.VERSION, List.of(observer)));
            observers.add(observer);
        }
        print("   Membership converges in " + awaitAll(lastStart, DemoObserver::allMembers) + ".");
    }

    private Config config(String name) throws ConfigException {
        String seed = agents.isEmpty()
                ? ""
                : '"' + Addresses.text(agents.getFirst().node().self().address()) + '"';
        String yaml = """
                agent: {name: %s, bind: "127.0.0.1:0", join: [%s]}
                api: {enabled: %s, bind: "127.0.0.1:0"}
                """.formatted(name, seed, agents.isEmpty());
        return ConfigReader.read(name, yaml, Map.of());
    }

    private void write() throws InterruptedException, ExecutionException, TimeoutException {
        print("2. " + NAMES.getFirst() + " writes " + KEY + " = \"" + VALUE + "\".");
        Client client = DevSwarm.client(agents.getFirst());
        var _ = spread(client, "warm-up"); // or the trace would mostly show the loading of classes
        CommandTrace trace = spread(client, KEY);
        print("   Gossip delivers it to all five. Its trace:");
        StringWriter waterfall = new StringWriter();
        trace.print(client, new PrintWriter(waterfall, true));
        waterfall.toString().lines().forEach(line -> print("   " + line));
    }

    /** Makes a traced write, and waits until all agents have it. */
    private CommandTrace spread(Client client, String key)
            throws InterruptedException, ExecutionException, TimeoutException {
        CommandTrace trace = CommandTrace.start(Map.of());
        client.tracedBy(trace).put(Client.entry(key), DevSwarm.bytes(VALUE));
        for (DemoObserver observer : observers) {
            observer.entry(key).get(TIMEOUT_SECONDS, TimeUnit.SECONDS);
        }
        return trace;
    }

    private void crash() throws InterruptedException, ExecutionException, TimeoutException {
        print("3. " + NAMES.get(VICTIM) + " crashes.");
        Node victim = agents.get(VICTIM).node();
        long start = System.nanoTime();
        victim.kill();
        agents.get(VICTIM).close();
        long id = victim.self().id();
        String elapsed = awaitAll(start, observer -> observer.death(id));
        print("   The other four declare it dead within " + elapsed + ".");
    }

    /** Waits until every running agent has observed an event, and returns how long the slowest took. */
    private String awaitAll(long startNanos, Function<DemoObserver, CompletableFuture<Long>> event)
            throws InterruptedException, ExecutionException, TimeoutException {
        long slowestNanos = 0;
        for (int i = 0; i < agents.size(); i++) {
            if (agents.get(i).node().running()) {
                long observed = event.apply(observers.get(i)).get(TIMEOUT_SECONDS, TimeUnit.SECONDS);
                slowestNanos = Math.max(slowestNanos, observed - startNanos);
            }
        }
        return slowestNanos < 1e9
                ? String.format(Locale.ROOT, "%.0f ms", Math.ceil(slowestNanos / 1e6))
                : String.format(Locale.ROOT, "%.1f s", slowestNanos / 1e9);
    }

    private void print(String line) {
        out().println(line);
    }
}
