package io.murmur.sidecar.cli.admin;

import io.murmur.config.Config;
import io.murmur.config.ConfigReader;
import io.murmur.sidecar.admin.OperationException;
import io.murmur.sidecar.cli.base.Failure;
import io.murmur.sidecar.cli.base.OutputException;
import io.murmur.sidecar.http.ApiServer;
import io.murmur.sidecar.log.Console;
import io.murmur.sidecar.log.SwarmLog;
import io.murmur.sidecar.run.Sidecar;
import io.murmur.sidecar.run.Supervisor;
import io.murmur.sidecar.security.Keyring;
import io.murmur.sidecar.store.StoreException;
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

/** Runs an agent as the process. On a signal the agent leaves, and the process ends. */
final class AgentProcess {
    private static final Logger LOG = System.getLogger(AgentProcess.class.getName());

    /** A signal that comes during the start waits this long for the start to finish. */
    private static final long START_SECONDS = 10;

    private final SwarmLog chronicle = new SwarmLog();
    private final Supervisor supervisor = Supervisor.of(System.getenv());
    private final CompletableFuture<Sidecar> started = new CompletableFuture<>();
    private final PrintWriter out;
    private final PrintWriter err;

    AgentProcess(PrintWriter out, PrintWriter err) {
        this.out = out;
        this.err = err;
    }

    /**
     * Runs an agent. Returns only by an exception, if the agent cannot start.
     *
     * @param reading reads the configuration again
     */
    void run(Config config, AgentSource.Reading reading, boolean devKey) throws InterruptedException {
        Runtime.getRuntime().addShutdownHook(new Thread(this::end));
        HangUp.handle(() -> {
            // a signal that comes during the start waits for the agent
            var _ = started.thenAccept(AgentProcess::reload);
        });
        Sidecar sidecar;
        Console console = Console.install(err, config.log());
        try {
            ConfigReader.unused(System.getenv()).forEach(AgentProcess::warn);
            sidecar = start(config, new AgentSource(reading, devKey, console));
            started.complete(sidecar);
        } finally {
            if (started.cancel(false)) {
                chronicle.close();
                console.close();
            }
        }
        supervisor.ready();
        try {
            out.println("murmur " + sidecar.node() + places(sidecar, config.api()));
        } catch (OutputException e) {
            LOG.log(Logger.Level.WARNING, "cannot write to standard output: {0}", e.getMessage());
        }
        new CountDownLatch(1).await();
    }

    /** Returns where the API is, in words; empty if it is off. */
    private static String places(Sidecar sidecar, Config.Api api) {
        ApiServer served = sidecar.api();
        String scheme = api.certificate().isEmpty() ? "http" : "https";
        return (served == null ? "" : ", API at " + scheme + ":/" + served.bound())
                + (api.socket().isEmpty() ? "" : ", API at unix:" + api.socket());
    }

    private static void warn(String variable, String why) {
        LOG.log(Logger.Level.WARNING, "the variable {0} sets nothing: {1}", variable, why);
    }

    private static void reload(Sidecar sidecar) {
        try {
            sidecar.operations().reload().now();
        } catch (OperationException e) {
            LOG.log(Logger.Level.DEBUG, "the log has told already why the configuration stays as it was", e);
        }
    }

    private Sidecar start(Config config, AgentSource source) throws InterruptedException {
        try {
            Keyring keyring = Keys.of(config, source.devKey());
            Sidecar sidecar = Sidecar.start(config, keyring, source, Build.VERSION, List.of(chronicle));
            chronicle.begin(sidecar.node());
            return sidecar;
        } catch (StoreException | IOException | IllegalArgumentException e) {
            throw new Failure(Failure.MISUSE, String.valueOf(e.getMessage()));
        }
    }

    /** Leaves after a signal, and ends with code 0. The JDK would report a failure, and a supervisor would believe it. */
    private void end() {
        int code = 0;
        try {
            Sidecar sidecar = started.get(START_SECONDS, TimeUnit.SECONDS);
            supervisor.stopping();
            sidecar.leave();
        } catch (CancellationException | TimeoutException e) {
            return; // the agent did not start, which has its own exit code
        } catch (ExecutionException | InterruptedException | RuntimeException e) {
            LOG.log(Logger.Level.ERROR, "the agent did not end as it should", e);
            code = 1;
        }
        chronicle.close();
        Runtime.getRuntime().halt(code);
    }
}
