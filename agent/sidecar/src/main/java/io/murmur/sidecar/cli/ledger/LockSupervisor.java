package io.murmur.sidecar.cli.ledger;

import io.murmur.sidecar.process.ChildProcess;
import io.murmur.sidecar.process.JobControl;
import io.murmur.sidecar.process.PosixSignal;
import io.murmur.sidecar.process.ProcessGroup;
import io.murmur.sidecar.process.SignalQueue;
import io.murmur.sidecar.process.Watchdog;
import java.io.IOException;
import java.time.Duration;

/** Supervises the command of {@code murmur lock}: forwards signals to it, and ends all its processes before the lease ends. */
final class LockSupervisor {
    static final Duration POLL_INTERVAL = Duration.ofMillis(50);

    private final ChildProcess child;
    private final ProcessGroup group;
    private final SessionLease lease;
    private final Watchdog watchdog;
    private long watchdogNanos;
    private boolean watchdogGone;

    /** Whether the processes have been sent SIGTERM. Many programs take a second one for an order to hurry. */
    private boolean terminating;

    /** Whether the command has exited by itself and left processes behind. These are killed at {@link #leftoversNanos}. */
    private boolean leftovers;

    private long leftoversNanos;

    LockSupervisor(ChildProcess child, SessionLease lease, Watchdog watchdog) {
        this.child = child;
        this.group = child.group();
        this.lease = lease;
        this.watchdog = watchdog;
    }

    /** Returns when no process is left, or when some that cannot be killed have outlived the lease. */
    void run(SignalQueue signals) throws InterruptedException {
        informWatchdog();
        try (JobControl job = new JobControl(child)) {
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
                signals.poll(POLL_INTERVAL).ifPresent(signal -> forward(signal, job));
                informWatchdog();
            }
        } finally {
            group.signal(PosixSignal.KILL); // also catches a process that was forked while the group was being listed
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
        group.signal(PosixSignal.CONT); // a stopped process acts on no other signal
    }

    /** A signal such as SIGHUP or SIGUSR1 is a message to the command itself, and would kill its children. */
    private void forward(PosixSignal signal, JobControl job) {
        switch (signal) {
            case TERM -> terminate();
            case TSTP -> job.suspend();
            case INT, QUIT, WINCH -> group.signal(signal);
            default -> child.signal(signal);
        }
    }

    private void informWatchdog() {
        long killNanos = lease.killNanos();
        if (killNanos != watchdogNanos && !watchdogGone) {
            watchdogNanos = killNanos;
            try {
                watchdog.killAt(group, killNanos);
            } catch (IOException e) {
                watchdogGone = true;
                System.err.println("murmur: the watchdog has exited; if this process is killed, the command runs on");
            }
        }
    }
}
