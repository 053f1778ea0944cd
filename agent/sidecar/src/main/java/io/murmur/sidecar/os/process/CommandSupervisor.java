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

    /** Lets a process that reads the command's output finish, as in {@code exec > >(tee log)}. */
    private static final Duration LEFTOVERS_WAIT = Duration.ofSeconds(2);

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

        /** Returns whether the processes that remain after a forwarded SIGTERM have unlimited time to stop. */
        default boolean awaitsStop() {
            return false;
        }

        /** Returns how often to ask these while the command runs, which also bounds the delay of SIGQUIT. */
        default Duration pollInterval() {
            return POLL_INTERVAL;
        }
    }

    /** Whether a command has chosen the exit code of SIGINT, and was not killed by it. */
    private static volatile boolean handledInterrupt;

    private final ChildProcess child;
    private final ProcessGroup group;
    private final Lease lease;
    private final Watchdog watchdog;
    private long watchdogNanos;
    private boolean watchdogGone;

    /** Whether all processes have got SIGTERM. They get it once, because many treat a second one as a forced shutdown. */
    private boolean terminating;

    private boolean stopRequested;

    /** Whether the command has exited and left processes behind. They get SIGTERM at {@link #leftoversNanos}. */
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
        boolean isInit = Libc.call("getpid").asInt() == 1;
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
                signals.poll(leftovers || terminating ? POLL_INTERVAL : lease.pollInterval())
                        .ifPresent(signal -> forward(signal, job));
                updateWatchdog();
                if (isInit) {
                    ChildProcess.reapOrphans();
                }
            }
        } finally {
            handledInterrupt = !child.diedOf(PosixSignal.INT);
            group.signal(PosixSignal.KILL); // Also catches a process forked while the group was being listed.
        }
    }

    /** Ends this process by SIGINT if that is what its exit code means. Only then does a shell end its script. */
    public static void passOnInterrupt(int exitCode) {
        if (exitCode == PosixSignal.INT.exitCode() && !handledInterrupt) {
            PosixSignal.INT.handleWith(PosixSignal.DEFAULT);
            Libc.call("kill", Libc.call("getpid").asInt(), PosixSignal.INT.number());
        }
    }

    private void enforceDeadlines(long now) {
        if (child.hasExited() && !leftovers) {
            leftovers = true;
            leftoversNanos = stopRequested ? now : now + LEFTOVERS_WAIT.toNanos();
        }
        boolean due = leftovers && now - leftoversNanos >= 0;
        boolean overdue = due && now - leftoversNanos >= lease.ttlNanos() && !(stopRequested && lease.awaitsStop());
        if (overdue || now - lease.killNanos() >= 0) {
            group.signal(PosixSignal.KILL);
        } else if (!terminating && (due || lease.loss(now).isPresent())) {
            terminate();
        }
    }

    private void terminate() {
        terminating = true;
        group.signal(PosixSignal.TERM);
        group.signal(PosixSignal.CONT); // A stopped process cannot handle SIGTERM until it continues.
    }

    /** A signal goes no further than without this process: a command that stops may still need its children. */
    private void forward(PosixSignal signal, JobControl job) {
        group.findGroups();
        stopRequested |= signal == PosixSignal.TERM;
        switch (signal) {
            case TSTP -> job.suspend();
            case INT, QUIT, WINCH -> group.signalOwn(signal);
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
