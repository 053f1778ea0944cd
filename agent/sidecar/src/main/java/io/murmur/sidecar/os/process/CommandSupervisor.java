package io.murmur.sidecar.os.process;

import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;

/**
 * Supervises the command of {@code murmur lock} or {@code murmur join}: forwards signals, and stops all its processes
 * before the lease expires.
 */
public final class CommandSupervisor {
    public static final Duration POLL_INTERVAL = Duration.ofMillis(50);

    /** The signals that end the wait before a command starts. */
    public static final Set<PosixSignal> INTERRUPTING_SIGNALS =
            Set.of(PosixSignal.HUP, PosixSignal.INT, PosixSignal.QUIT, PosixSignal.ALRM, PosixSignal.TERM);

    /** How long a command may run. Times are {@link System#nanoTime} values. */
    public interface Lease {
        /** Returns how long the processes that the command leaves behind have to stop. */
        long ttlNanos();

        /** Returns when the command must be killed, unless the lease is renewed. */
        long killNanos();

        /** Returns why the command must stop, or empty if it may run. */
        default Optional<String> loss(long nowNanos) {
            return Optional.empty();
        }

        default boolean hasExpired(long nowNanos) {
            return false;
        }

        /** Returns how often to ask these while the command runs, which also bounds the delay of SIGQUIT. */
        default Duration pollInterval() {
            return POLL_INTERVAL;
        }
    }

    private final ChildProcess child;
    private final ProcessGroup group;
    private final Lease lease;
    private final Watchdog watchdog;
    private long watchdogNanos;
    private boolean watchdogGone;

    /**
     * Whether SIGTERM has been sent. It is sent once, because many programs treat a second one as a forced shutdown.
     */
    private boolean terminating;

    /** Whether the command has exited and left processes behind. They are killed at {@link #leftoversNanos}. */
    private boolean leftovers;

    private long leftoversNanos;

    public CommandSupervisor(ChildProcess child, Lease lease, Watchdog watchdog) {
        this.child = child;
        this.group = child.group();
        this.lease = lease;
        this.watchdog = watchdog;
    }

    /** Returns when no process is left, or when the lease has expired although some could not be killed. */
    public void run(SignalQueue signals) throws InterruptedException {
        updateWatchdog();
        child.onChange(signals::wake);
        try (var _ = DeathSignal.to(group);
                JobControl job = new JobControl(child)) {
            while (!child.hasExited() || group.isAlive()) {
                boolean resume = job.followStop();
                long now = System.nanoTime();
                enforceDeadlines(now);
                if (lease.hasExpired(now)) {
                    return;
                }
                if (resume) {
                    group.signal(PosixSignal.CONT);
                }
                signals.poll(terminating ? POLL_INTERVAL : lease.pollInterval())
                        .ifPresent(signal -> forward(signal, job));
                updateWatchdog();
            }
        } finally {
            group.signal(PosixSignal.KILL); // Also catches a process forked while the group was being listed.
        }
    }

    private void enforceDeadlines(long now) {
        if (now - lease.killNanos() >= 0 || (leftovers && now - leftoversNanos >= 0)) {
            group.signal(PosixSignal.KILL);
        } else if (!terminating && (child.hasExited() || lease.loss(now).isPresent())) {
            leftovers = child.hasExited();
            leftoversNanos = now + lease.ttlNanos();
            terminate();
        }
    }

    private void terminate() {
        terminating = true;
        group.signal(PosixSignal.TERM);
        group.signal(PosixSignal.CONT); // A stopped process cannot handle SIGTERM until it continues.
    }

    /** Signals such as SIGHUP and SIGUSR1 go to the command alone, because they would kill its children. */
    private void forward(PosixSignal signal, JobControl job) {
        switch (signal) {
            case TERM -> terminate();
            case TSTP -> job.suspend();
            case INT, QUIT, WINCH -> group.signal(signal);
            default -> child.signal(signal);
        }
    }

    private void updateWatchdog() {
        long killNanos = lease.killNanos();
        if (killNanos != watchdogNanos && !watchdogGone) {
            watchdogNanos = killNanos;
            try {
                watchdog.killAt(group, killNanos);
            } catch (IOException e) {
                watchdogGone = true;
                System.err.println(
                        "murmur: the watchdog has exited; if this process is suspended, the command keeps running");
            }
        }
    }
}
