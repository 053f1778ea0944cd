package io.murmur.sidecar.cli.ledger;

import io.murmur.sidecar.api.http.Json;
import io.murmur.sidecar.cli.base.ApiCommand;
import io.murmur.sidecar.cli.base.Client;
import io.murmur.sidecar.cli.base.Failure;
import io.murmur.sidecar.feature.ledger.LockDocuments.PermitDocument;
import io.murmur.sidecar.os.process.ChildProcess;
import io.murmur.sidecar.os.process.CommandSupervisor;
import io.murmur.sidecar.os.process.Descriptors;
import io.murmur.sidecar.os.process.JobControl;
import io.murmur.sidecar.os.process.PosixSignal;
import io.murmur.sidecar.os.process.SignalQueue;
import io.murmur.sidecar.os.process.Watchdog;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "lock",
        description = {
            "Run a command while holding a ledger lock: murmur lock NAME -- COMMAND.",
            "The command receives its fencing token in MURMUR_LOCK_TOKEN. Signals are forwarded to it, and its exit code is returned. If the lock is lost, the command and its descendants are terminated, and the exit code is 3."
        })
public final class LockCommand extends ApiCommand {
    @Parameters(index = "0", paramLabel = "NAME")
    private String name = "";

    @Parameters(index = "1..*", arity = "1..*", paramLabel = "COMMAND")
    private List<String> command = List.of();

    @Option(
            names = "--wait",
            paramLabel = "TIME",
            description = "Give up after this time, from 0s to 1h (default: never).")
    private @Nullable String wait;

    @Option(
            names = "--permits",
            paramLabel = "N",
            description = "How many holders the lock allows at once (default: 1).")
    private int permits = 1;

    @Option(
            names = "--ttl",
            paramLabel = "TIME",
            description =
                    "How long the lock stays held after its last renewal, if this process or its agent fails (default: 15s).")
    private String ttl = "15s";

    @Option(
            names = "--value",
            paramLabel = "TEXT",
            description = "A value that others can read while the lock is held, such as a leader's address.")
    private String value = "";

    @Override
    public Integer call() throws InterruptedException {
        Descriptors descriptors = Descriptors.ofCaller();
        // Closed in reverse order, so the lock is released only after the command's processes have exited.
        try (Watchdog watchdog = Watchdog.start();
                SignalQueue signals = SignalQueue.open();
                HeldSession session = HeldSession.open(client(), ttl)) {
            watchdog.awaitReady();
            CompletableFuture<PermitDocument> permit =
                    CompletableFuture.supplyAsync(() -> acquire(session), Thread::startVirtualThread);
            Optional<PosixSignal> interruption = awaitPermit(permit, session, signals);
            if (interruption.isPresent()) {
                return interruption.get().exitCode();
            }
            Map<String, String> environment = ChildProcess.environment();
            environment.put("MURMUR_LOCK_TOKEN", Long.toString(permit.join().token()));
            passTrace(environment);
            ChildProcess child = ChildProcess.startWrapped(command, environment, descriptors);
            new CommandSupervisor(child, session.lease(), watchdog).run(signals);
            requireLease(session, "the lock " + name + " is lost: ");
            return child.exitCode();
        } catch (CompletionException e) {
            throw e.getCause() instanceof Failure failure ? failure : e;
        } catch (ChildProcess.CannotRunException e) {
            throw new Failure(e.exitCode(), String.valueOf(e.getMessage()));
        } catch (IOException e) {
            throw Failure.misuse(String.valueOf(e.getMessage()));
        }
    }

    /** Waits until the permit is granted or denied. Returns the signal that interrupted the wait, if any. */
    private Optional<PosixSignal> awaitPermit(CompletableFuture<?> permit, HeldSession session, SignalQueue signals)
            throws InterruptedException {
        do {
            requireLease(session, "stopped waiting for the lock " + name + ": ");
            Optional<PosixSignal> signal = signals.poll(CommandSupervisor.POLL_INTERVAL);
            if (signal.filter(CommandSupervisor.INTERRUPTING_SIGNALS::contains).isPresent()) {
                return signal;
            }
            signal.filter(PosixSignal.TSTP::equals).ifPresent(JobControl::stopThisProcess);
        } while (!permit.isDone());
        requireLease(session, "stopped waiting for the lock " + name + ": ");
        return Optional.empty();
    }

    private void requireLease(HeldSession session, String failure) {
        session.lease().loss(System.nanoTime()).ifPresent(reason -> {
            throw new Failure(Failure.UNREACHABLE, failure + reason);
        });
    }

    private PermitDocument acquire(HeldSession session) {
        String path = "/v1/locks/" + Client.escaped(name) + "?session=" + session.id() + "&permits=" + permits
                + "&wait=" + Client.escaped(wait == null ? "1h" : wait);
        while (true) {
            try {
                return Json.read(
                        client().put(path, value.getBytes(StandardCharsets.UTF_8), Duration.ofHours(1)),
                        PermitDocument.class);
            } catch (Failure e) {
                // Retrying is safe, because a holder keeps its token.
                if (wait != null
                        || session.lease().loss(System.nanoTime()).isPresent()
                        || !(e.isRetried() || e.is("held"))) {
                    throw e;
                }
                LockSupport.parkNanos(CommandSupervisor.POLL_INTERVAL.toNanos());
            }
        }
    }
}
