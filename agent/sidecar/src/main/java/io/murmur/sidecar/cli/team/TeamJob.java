package io.murmur.sidecar.cli.team;

import io.murmur.config.HostPort;
import io.murmur.sidecar.cli.admin.Job;
import io.murmur.sidecar.cli.base.Failure;
import io.murmur.sidecar.feature.enrol.JoinToken;
import io.murmur.sidecar.host.node.AgentName;
import io.murmur.sidecar.os.process.CommandSupervisor;
import io.murmur.sidecar.os.process.PosixSignal;
import io.murmur.sidecar.os.process.SignalQueue;
import io.murmur.sidecar.os.transport.Addresses;
import io.murmur.sidecar.run.Supervisor;
import io.murmur.sidecar.trust.access.Tokens;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Runs a command as a job of a team. */
public record TeamJob(JoinToken token, @Nullable String name, List<HostPort> seeds, Consumer<String> log) {
    private static final Duration POLL = Duration.ofMillis(2);

    /** Returns the command's exit code, but 1 for 0 if the job was stopped. */
    public int run(Job job) throws IOException, InterruptedException {
        String own = name == null
                ? AgentName.unique(ThreadLocalRandom.current().nextLong()).replaceAll("[^\\w.@-]", "-")
                : name;
        if (!Tokens.isValidName(own)) {
            throw Failure.misuse("--name: a job's name has at most 64 letters, digits or any of . _ @ -");
        }
        try (SignalQueue signals = SignalQueue.open();
                Tunnel tunnel = new Tunnel(token, own, seeds, System.getenv(), log)) {
            for (long startNanos = System.nanoTime(); tunnel.gateway() == null; ) {
                Optional<PosixSignal> signal =
                        signals.poll(POLL).filter(CommandSupervisor.INTERRUPTING_SIGNALS::contains);
                if (signal.isPresent()) {
                    return signal.get().exitCode();
                }
                if (tunnel.stop().isPresent()) {
                    throw Failure.negative(
                            "the job is refused: " + tunnel.stop().get());
                }
                if (!job.timeout().isZero()
                        && System.nanoTime() - startNanos > job.timeout().toNanos()) {
                    throw new Failure(Failure.UNREACHABLE, "the command has not run, because " + tunnel.trouble());
                }
            }
            Supervisor.of(System.getenv()).ready();
            int code = job.run("http://" + Addresses.text(tunnel.address()), signals, tunnel::stop);
            tunnel.stop().ifPresent(reason -> log.accept("the job was ended: " + reason));
            return code == 0 && tunnel.stop().isPresent() ? Failure.NEGATIVE : code;
        }
    }
}
