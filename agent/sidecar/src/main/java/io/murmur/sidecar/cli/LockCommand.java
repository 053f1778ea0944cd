package io.murmur.sidecar.cli;

import io.murmur.sidecar.api.Json;
import io.murmur.sidecar.api.LockDocuments.PermitDocument;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "lock",
        description = {
            "Run a command while holding a lock of the ledger: murmur lock NAME -- COMMAND.",
            "The command finds its fencing token in MURMUR_LOCK_TOKEN, and its exit code is passed on. If the lock is lost, the command is ended and the exit code is 3."
        })
final class LockCommand extends ApiCommand {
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
            description = "How long the lock outlives this process if that is killed (default: 15s).")
    private String ttl = "15s";

    @Option(
            names = "--value",
            paramLabel = "TEXT",
            description = "What others read of the holder, such as a leader's address.")
    private String value = "";

    private @Nullable Process child;
    private boolean ended;

    @Override
    public Integer call() {
        HeldSession session = new HeldSession(client(), ttl);
        Runtime.getRuntime().addShutdownHook(new Thread(() -> end(session)));
        try {
            PermitDocument permit = whileHeld(
                    session, CompletableFuture.supplyAsync(() -> acquire(session), Thread::startVirtualThread));
            return whileHeld(session, start(permit).onExit()).exitValue();
        } finally {
            end(session);
        }
    }

    private <T> T whileHeld(HeldSession session, CompletableFuture<T> work) {
        try {
            CompletableFuture.anyOf(work, session.lost()).join();
        } catch (CompletionException e) {
            throw e.getCause() instanceof Failure failure ? failure : e;
        }
        if (session.lost().isDone()) {
            throw new Failure(
                    Failure.UNREACHABLE,
                    "the lock " + name + " is lost: " + session.lost().join());
        }
        return work.join();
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
                        || session.lost().isDone()
                        || Stream.of("held", "no-quorum", "outcome-unknown").noneMatch(e::is)) {
                    throw e;
                }
            }
        }
    }

    private synchronized Process start(PermitDocument permit) {
        if (ended) {
            throw new Failure(Failure.NO, "interrupted");
        }
        ProcessBuilder builder = new ProcessBuilder(command).inheritIO();
        builder.environment().put("MURMUR_LOCK_TOKEN", Long.toString(permit.token()));
        try {
            child = builder.start();
            return child;
        } catch (IOException e) {
            throw new Failure(Failure.MISUSE, String.valueOf(e.getMessage()));
        }
    }

    /** Ends the command and what it has started. Only then may the next holder begin. */
    private synchronized void end(HeldSession session) {
        ended = true;
        if (child != null && child.isAlive()) {
            List<ProcessHandle> family = family(child.toHandle()).toList();
            family.forEach(ProcessHandle::destroy);
            CompletableFuture.allOf(family.stream().map(ProcessHandle::onExit).toArray(CompletableFuture<?>[]::new))
                    .orTimeout(session.grace().toNanos(), TimeUnit.NANOSECONDS)
                    .exceptionally(late -> null)
                    .join();
            family.stream()
                    .filter(ProcessHandle::isAlive)
                    .flatMap(LockCommand::family)
                    .toList()
                    .forEach(ProcessHandle::destroyForcibly);
        }
        session.close();
    }

    private static Stream<ProcessHandle> family(ProcessHandle process) {
        return Stream.concat(Stream.of(process), process.descendants());
    }
}
