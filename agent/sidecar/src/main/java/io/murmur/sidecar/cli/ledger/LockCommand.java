package io.murmur.sidecar.cli.ledger;

import io.murmur.sidecar.cli.base.ApiCommand;
import io.murmur.sidecar.cli.base.Client;
import io.murmur.sidecar.cli.base.Failure;
import io.murmur.sidecar.http.Json;
import io.murmur.sidecar.ledger.LockDocuments.PermitDocument;
import io.murmur.sidecar.process.ChildProcess;
import io.murmur.sidecar.process.JobControl;
import io.murmur.sidecar.process.PosixSignal;
import io.murmur.sidecar.process.SignalQueue;
import io.murmur.sidecar.process.Watchdog;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "lock",
        description = {
            "Run a command while holding a lock of the ledger: murmur lock NAME -- COMMAND.",
            "The command finds its fencing token in MURMUR_LOCK_TOKEN, and gets the signals of this process. Its exit code is passed on. If the lock is lost, the command and all it has started are ended, and the exit code is 3."
        })
public final class LockCommand extends ApiCommand {
    private static final Set<PosixSignal> ENDS_THE_WAIT =
            Set.of(PosixSignal.HUP, PosixSignal.INT, PosixSignal.QUIT, PosixSignal.ALRM, PosixSignal.TERM);

    @Parameters(index = "0", paramLabel = "NAME")
    private String name = "";

    @Parameters(index = "1..*", arity = "1..*", paramLabel = "COMMAND")
    private List<String> command = List.of();

    @Option(
            names = "--wait",
            paramLabel = "TIME",
            description = "Give up after this time, from 0s to 1h (default: never).")
    private @Nullable String wait;

    @Option(names = "--permits", paramLabel = "N", description = "How many may hold it at once (default: 1).")
    private int permits = 1;

    @Option(
            names = "--ttl",
            paramLabel = "TIME",
            description =
                    "How long the lock stays closed after its last renewal, if this process or its agent fails (default: 15s).")
    private String ttl = "15s";

    @Option(
            names = "--value",
            paramLabel = "TEXT",
            description = "What others read of the holder, such as a leader's address.")
    private String value = "";

    @Override
    public Integer call() throws InterruptedException {
        // Closed in reverse order: the lock is released only after the command's processes have ended.
        try (Watchdog watchdog = Watchdog.start();
                SignalQueue signals = SignalQueue.open();
                HeldSession session = HeldSession.open(client(), ttl)) {
            watchdog.awaitReady();
            CompletableFuture<PermitDocument> permit =
                    CompletableFuture.supplyAsync(() -> acquire(session), Thread::startVirtualThread);
            Optional<PosixSignal> interruption = awaitTurn(permit, session, signals);
            if (interruption.isPresent()) {
                return interruption.get().exitCode();
            }
            Map<String, String> environment = ChildProcess.environment();
            environment.put("MURMUR_LOCK_TOKEN", Long.toString(permit.join().token()));
            ChildProcess child = ChildProcess.start(command, environment, ChildProcess.Streams.INHERIT);
            new LockSupervisor(child, session.lease(), watchdog).run(signals);
            requireLease(session, "the lock " + name + " is lost: ");
            return child.exitCode();
        } catch (CompletionException e) {
            throw e.getCause() instanceof Failure failure ? failure : e;
        } catch (IOException e) {
            throw new Failure(Failure.MISUSE, String.valueOf(e.getMessage()));
        }
    }

    /** Waits for the permit or its refusal. Returns the signal that has ended the wait instead, if any. */
    private Optional<PosixSignal> awaitTurn(CompletableFuture<?> permit, HeldSession session, SignalQueue signals)
            throws InterruptedException {
        do {
            requireLease(session, "stopped waiting for the lock " + name + ": ");
            Optional<PosixSignal> signal = signals.poll(LockSupervisor.POLL_INTERVAL);
            if (signal.filter(ENDS_THE_WAIT::contains).isPresent()) {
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
                // asking again is safe, because a holder keeps its token
                if (wait != null
                        || session.lease().loss(System.nanoTime()).isPresent()
                        || Stream.of("held", "no-quorum", "outcome-unknown").noneMatch(e::is)) {
                    throw e;
                }
            }
        }
    }
}
