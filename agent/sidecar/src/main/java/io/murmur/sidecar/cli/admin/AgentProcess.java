package io.murmur.sidecar.cli.admin;

import io.murmur.config.Config;
import io.murmur.config.Config.LogLevel;
import io.murmur.config.ConfigReader;
import io.murmur.config.Platform;
import io.murmur.config.text.ConfigException;
import io.murmur.sidecar.api.Feature;
import io.murmur.sidecar.api.http.ApiServer;
import io.murmur.sidecar.cli.base.Failure;
import io.murmur.sidecar.cli.base.OutputException;
import io.murmur.sidecar.feature.admin.ConfigSource.Enrolled;
import io.murmur.sidecar.feature.admin.OperationException;
import io.murmur.sidecar.feature.log.Console;
import io.murmur.sidecar.feature.log.SwarmLog;
import io.murmur.sidecar.host.store.StoreException;
import io.murmur.sidecar.os.process.SignalHandlers;
import io.murmur.sidecar.os.process.SignalQueue;
import io.murmur.sidecar.os.transport.Addresses;
import io.murmur.sidecar.run.Sidecar;
import io.murmur.sidecar.run.Supervisor;
import io.murmur.sidecar.trust.security.Keyring;
import io.murmur.telemetry.vocabulary.Build;
import java.io.IOException;
import java.io.PrintWriter;
import java.lang.System.Logger;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * Runs an agent as the main task of this process. On SIGINT or SIGTERM the agent leaves the swarm and the process
 * exits.
 */
public final class AgentProcess {
    private static final Logger LOG = System.getLogger("io.murmur.sidecar.cli.admin.AgentProcess");

    /** How long a shutdown waits for a start that is still in progress. */
    private static final long START_TIMEOUT_SECONDS = 10;

    private final SwarmLog swarmLog = new SwarmLog();
    private final Supervisor supervisor = Supervisor.of(System.getenv());
    private final CompletableFuture<Sidecar> started = new CompletableFuture<>();
    private final PrintWriter out;
    private final PrintWriter err;
    private final @Nullable Enrolled enrolled;

    /** Loads the current configuration. */
    @FunctionalInterface
    public interface Loader {
        Config read() throws ConfigException;
    }

    /** Takes null for {@code enrolled}, unless an ephemeral agent has enrolled before its start. */
    public AgentProcess(PrintWriter out, PrintWriter err, @Nullable Enrolled enrolled) {
        this.enrolled = enrolled;
        this.out = out;
        this.err = err;
    }

    /**
     * Runs an agent. Never returns normally, and throws if the agent cannot start.
     *
     * @param loader loads the configuration on each reload
     */
    public void run(Config config, Loader loader, boolean devKey) throws InterruptedException {
        Runtime.getRuntime().addShutdownHook(new Thread(this::shutDown));
        for (String signal : Platform.CURRENT.unusedSignals()) {
            var _ = SignalHandlers.handle(signal, () -> {}); // log rotators send these, and by default they are fatal
        }
        HangUpHandler.handle(() -> {
            // A SIGHUP during startup is deferred until the agent runs.
            var _ = started.thenAccept(AgentProcess::reload);
        });
        Sidecar sidecar = launch(config, new AgentSource(loader, devKey, Console.install(err, config.log()), enrolled));
        try {
            out.println("murmur " + sidecar.node() + apiAddresses(sidecar, config.api()));
        } catch (OutputException e) {
            LOG.log(Logger.Level.WARNING, "cannot write to standard output: {0}", e.getMessage());
        }
        supervisor.readyWithState(sidecar.node());
        new CountDownLatch(1).await();
    }

    /** Runs an agent for as long as a job's command. Returns the command's exit code, or 1 for 0 if writes are lost. */
    public int run(Config config, Loader loader, Job job) throws IOException, InterruptedException {
        try (SignalQueue signals = SignalQueue.open();
                Console console = Console.install(err, config.log());
                swarmLog) {
            if (config.log().level() == LogLevel.INFO && System.getenv(ConfigReader.variable("log.level")) == null) {
                console.changeLevel(LogLevel.WARNING); // the terminal belongs to the command
            }
            Sidecar sidecar = launch(config, new AgentSource(loader, false, console, enrolled));
            int code;
            boolean handedOver;
            try {
                code = job.run(sidecar, signals, supervisor);
            } finally {
                supervisor.stopping();
                handedOver = sidecar.leave(() -> allowInterrupt(sidecar), /* returns= */ false);
            }
            return code == 0 && !handedOver ? Failure.NEGATIVE : code;
        }
    }

    private Sidecar launch(Config config, AgentSource source) throws InterruptedException {
        try {
            ConfigReader.unknownVariables(System.getenv()).forEach(AgentProcess::warn);
            config.destinations().ignored().forEach(AgentProcess::warn);
            Sidecar sidecar = start(config, source);
            started.complete(sidecar);
            if (!Platform.CURRENT.trimsItsHeap()) {
                sidecar.add(Feature.every(HeapTrimmer.CHECK_SECONDS, new HeapTrimmer()::check));
            }
            return sidecar;
        } finally {
            if (started.cancel(false)) {
                swarmLog.close();
                source.console().close();
            }
        }
    }

    /** Describes the API's listeners for the startup line; empty if there are none. */
    private static String apiAddresses(Sidecar sidecar, Config.Api api) {
        ApiServer served = sidecar.api();
        String scheme = api.certificate().isEmpty() ? "http" : "https";
        return (served == null ? "" : ", API at " + scheme + "://" + Addresses.text(served.bound()))
                + (api.socket().isEmpty() ? "" : ", API at unix:" + api.socket());
    }

    private static void warn(String variable, String reason) {
        LOG.log(Logger.Level.WARNING, "ignoring the variable {0}: {1}", variable, reason);
    }

    private static void reload(Sidecar sidecar) {
        try {
            sidecar.operations().reload().run();
        } catch (OperationException e) {
            LOG.log(Logger.Level.DEBUG, "reload failed; the reason is already logged", e);
        }
    }

    private Sidecar start(Config config, AgentSource source) throws InterruptedException {
        try {
            Keyring keyring = Keys.of(config, source.devKey());
            Sidecar sidecar = Sidecar.start(config, keyring, source, Build.VERSION, List.of(swarmLog));
            sidecar.add(swarmLog.start(sidecar.node(), sidecar.voting().board()::view));
            return sidecar;
        } catch (StoreException | IOException | IllegalArgumentException e) {
            throw Failure.misuse(String.valueOf(e.getMessage()));
        }
    }

    /** Not earlier, because a wrapper may forward the Ctrl-C that the terminal has already sent. */
    private static void allowInterrupt(Sidecar sidecar) {
        var _ = SignalHandlers.handle("INT", sidecar.node()::cancelHandover);
        LOG.log(Logger.Level.INFO, "Ctrl-C or SIGINT stops the agent without waiting");
    }

    /**
     * Leaves the swarm and exits with code 0, or 1 if writes are lost. The JVM's own code after a signal would look like a failure to a
     * supervisor.
     */
    private void shutDown() {
        int code = 0;
        try {
            Sidecar sidecar = started.get(START_TIMEOUT_SECONDS, TimeUnit.SECONDS);
            supervisor.stopping();
            code = sidecar.leave(() -> allowInterrupt(sidecar)) ? 0 : 1;
        } catch (CancellationException | TimeoutException e) {
            return; // the agent did not start; keep that exit code
        } catch (ExecutionException | InterruptedException | RuntimeException e) {
            LOG.log(Logger.Level.ERROR, "the agent did not shut down cleanly", e);
            code = 1;
        }
        swarmLog.close();
        Runtime.getRuntime().halt(code);
    }
}
