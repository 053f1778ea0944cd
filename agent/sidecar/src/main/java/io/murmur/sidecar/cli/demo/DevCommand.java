package io.murmur.sidecar.cli.demo;

import io.murmur.config.Config;
import io.murmur.config.ConfigDuration;
import io.murmur.sidecar.api.http.Json;
import io.murmur.sidecar.cli.base.CliCommand;
import io.murmur.sidecar.cli.base.Failure;
import io.murmur.sidecar.cli.base.LedgerJar;
import io.murmur.sidecar.cli.base.Table;
import io.murmur.sidecar.cli.demo.DevSwarm.SwarmDocument;
import io.murmur.sidecar.cli.observe.Backends.AddressesDocument;
import io.murmur.sidecar.cli.observe.Loopback;
import io.murmur.sidecar.feature.log.Console;
import java.io.IOException;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.logging.Level;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Runs a {@link DevSwarm} as the main task of this process. */
@Command(
        name = "dev",
        description = {
            "Run a local swarm to develop against, with a tree, a ledger, voters and the web page.",
            "The agents run in one process on loopback, and all are voters. Their addresses, and a link to the trace of one write, are printed once everything works. SIGINT or SIGTERM stops them, and deletes their data.",
            "The agents export telemetry as the variables MURMUR_TELEMETRY_* and OTEL_* say."
        },
        footerHeading = "%nExamples:%n",
        footer = {"  murmur dev", "  murmur dev --observe", "  murmur dev 10 --port 0 --json"})
public final class DevCommand extends CliCommand {
    private static final int PORT_MAX = 65_535;
    private static final Duration PROGRESS_INTERVAL = Duration.ofSeconds(5);
    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(30);

    @Parameters(
            arity = "0..1",
            paramLabel = "N",
            description = "The number of agents, 1 to 26 (default: 5). Five or more form several groups.")
    private int size = 5;

    @Option(
            names = "--port",
            paramLabel = "PORT",
            description =
                    "The port of the first agent's API. The others take the following ports, or with 0, any free ones (default: ${DEFAULT-VALUE}).")
    private int port = Config.DEFAULT.api().bind().port();

    @Option(
            names = "--timeout",
            paramLabel = "DURATION",
            description = "How long the swarm may take to start (default: ${DEFAULT-VALUE}).")
    private String timeout = "2m";

    @Option(
            names = "--observe",
            description = "Also run the OpenTelemetry Collector, Prometheus and Jaeger from the PATH, and print the"
                    + " addresses of the dashboards and of Jaeger. Runs without those that are missing.")
    private boolean observe;

    @Option(names = "--json", description = "Print the addresses as one line of JSON.")
    private boolean json;

    /** Set by whichever ends the command first, a failure or a signal. That one stops the swarm. */
    private final AtomicBoolean ending = new AtomicBoolean();

    @Override
    public Integer call() throws InterruptedException {
        LedgerJar.require();
        checkSize();
        long timeoutNanos = timeoutNanos();
        checkPorts();
        try (Console console = Console.install(err(), new Config.Log(Config.LogFormat.PLAIN, Config.LogLevel.ERROR))) {
            DevSwarm swarm = createSwarm();
            FutureTask<SwarmDocument> start = new FutureTask<>(swarm::start);
            Runnable stop = () -> {
                console.setLevel(Level.OFF); // agents that stop together report each other as failed
                swarm.close();
                start.cancel(true);
            };
            Runtime.getRuntime().addShutdownHook(new Thread(() -> {
                if (!ending.getAndSet(true)) {
                    // The JVM's own exit code after a signal would look like a failure.
                    Runtime.getRuntime().halt(stop(stop, swarm) ? 0 : Failure.NEGATIVE);
                }
            }));
            try {
                prepare(swarm);
                // On its own thread, so that the timeout also covers a step that blocks.
                Thread.ofPlatform().daemon().name("murmur-dev").start(start);
                print(await(start, swarm, timeoutNanos));
                new CountDownLatch(1).await();
                return 0;
            } finally {
                if (ending.getAndSet(true)) {
                    new CountDownLatch(1).await(); // a signal cut the start short, and its hook ends the process
                }
                stop(stop, swarm);
            }
        }
    }

    private void checkSize() {
        int max = LocalAgents.NAMES.size();
        if (size < 1 || size > max) {
            throw Failure.misuse("the number of agents must be 1 to " + max + ", not " + size
                    + (size > max ? "; `murmur sim` runs larger swarms" : ""));
        }
    }

    private long timeoutNanos() {
        try {
            return ConfigDuration.parse(timeout).nanos();
        } catch (IllegalArgumentException e) {
            throw Failure.misuse("--timeout: " + e.getMessage());
        }
    }

    private void checkPorts() {
        int max = PORT_MAX - size + 1;
        if (port < 0 || port > max) {
            throw Failure.misuse("--port must be 0 to " + max + ", not " + port);
        }
        for (int each = port; port != 0 && each < port + size; each++) {
            try {
                Loopback.requireFree(each);
            } catch (IOException e) {
                throw Failure.misuse("cannot listen on port " + each + " (" + e.getMessage()
                        + "); choose another with --port, or free ones with --port 0");
            }
        }
    }

    /** Not subject to the timeout, because the first start downloads and builds. */
    private static void prepare(DevSwarm swarm) throws InterruptedException {
        try {
            swarm.prepare();
        } catch (IOException e) {
            throw Failure.negative("cannot prepare the viewer of the dashboards: " + e);
        }
    }

    private DevSwarm createSwarm() {
        try {
            return new DevSwarm(size, port, System.getenv(), observe, line -> err().println("murmur: " + line));
        } catch (IOException e) {
            throw Failure.misuse("cannot create the temporary directory " + e.getMessage());
        }
    }

    private SwarmDocument await(FutureTask<SwarmDocument> start, DevSwarm swarm, long timeoutNanos)
            throws InterruptedException {
        long startNanos = System.nanoTime();
        while (true) {
            long leftNanos = timeoutNanos - (System.nanoTime() - startNanos);
            try {
                return start.get(Math.min(leftNanos, PROGRESS_INTERVAL.toNanos()), TimeUnit.NANOSECONDS);
            } catch (ExecutionException e) {
                Throwable cause = e.getCause();
                throw Failure.negative(cause instanceof IOException ? "" + cause.getMessage() : "" + cause);
            } catch (TimeoutException e) {
                if (leftNanos <= PROGRESS_INTERVAL.toNanos()) {
                    throw Failure.negative("timed out after " + timeout + " waiting for " + swarm.waitingFor()
                            + "; use fewer agents, or a longer --timeout");
                }
                err().println("waiting for " + swarm.waitingFor() + " ...");
            }
        }
    }

    /** Returns whether the swarm stopped in time, and its data is deleted. */
    private boolean stop(Runnable stop, DevSwarm swarm) {
        FutureTask<Boolean> task = new FutureTask<>(stop, true);
        Thread.ofPlatform().daemon().name("murmur-dev-stop").start(task);
        try {
            return task.get(STOP_TIMEOUT.toNanos(), TimeUnit.NANOSECONDS);
        } catch (ExecutionException | TimeoutException | InterruptedException e) {
            err().println("murmur: the agents did not stop cleanly; delete " + swarm.directory());
            return false;
        }
    }

    private void print(SwarmDocument swarm) {
        PrintWriter out = out();
        if (json) {
            out.println(Json.text(swarm));
            return;
        }
        Table table = new Table("AGENT", "API", "GROUP");
        swarm.agents().forEach(agent -> table.row(agent.name(), agent.api(), agent.group()));
        table.print(out);
        String first = swarm.agents().getFirst().api();
        out.println();
        out.println("Web page:   " + first + "/ui/");
        out.println("A trace:    " + swarm.trace());
        out.println(
                "Commands:   murmur tree" + (port == Config.DEFAULT.api().bind().port() ? "" : " --api " + first));
        out.println("Voting:     every agent is a voter, and a decision needs " + swarm.quorum() + " of " + size);
        out.println("Authority:  " + swarm.authority());
        AddressesDocument observed = swarm.observe();
        if (observed != null) {
            printIfSet(out, "Dashboards: ", observed.dashboard());
            printIfSet(out, "In Jaeger:  ", observed.trace().equals(swarm.trace()) ? null : observed.trace());
            printIfSet(out, "Prometheus: ", observed.prometheus());
            printIfSet(out, "OTLP/HTTP:  ", observed.otlp());
        }
        out.println();
        out.println("The swarm is ready. Ctrl+C stops it, and deletes its data.");
    }

    private static void printIfSet(PrintWriter out, String label, @Nullable String url) {
        if (url != null) {
            out.println(label + url);
        }
    }
}
