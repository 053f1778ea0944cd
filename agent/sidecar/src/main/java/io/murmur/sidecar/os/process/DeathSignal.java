package io.murmur.sidecar.os.process;

import java.io.IOException;
import java.util.List;

/**
 * Has Linux kill a process group when this process ends, even together with its {@link Watchdog}.
 *
 * <p>Only this process holds the pipe. When one end closes, the kernel signals the owner of the other, which is the
 * group. {@code PR_SET_PDEATHSIG} would reach only the first process, and {@code posix_spawn} cannot set it.
 */
record DeathSignal(List<PipeEnd> ends) implements AutoCloseable {
    private static final int F_SETFL = 4;
    private static final int F_SETOWN = 8;
    private static final int F_SETSIG = 10;
    private static final int O_ASYNC = 0x2000;

    /** Does nothing where the system cannot, which leaves the watchdog. */
    static DeathSignal to(ProcessGroup group) {
        try {
            List<PipeEnd> ends = Libc.MAC ? List.of() : PipeEnd.open();
            for (PipeEnd end : ends) { // both, because either may close first
                Libc.call("fcntl", end.descriptor(), F_SETOWN, -group.id());
                Libc.call("fcntl", end.descriptor(), F_SETSIG, PosixSignal.KILL.number());
                Libc.call("fcntl", end.descriptor(), F_SETFL, O_ASYNC);
            }
            return new DeathSignal(ends);
        } catch (IOException noDescriptors) {
            return new DeathSignal(List.of());
        }
    }

    /** Kills the group too. */
    @Override
    public void close() {
        ends.forEach(PipeEnd::close);
    }
}
