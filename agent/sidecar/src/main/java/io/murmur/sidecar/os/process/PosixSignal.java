package io.murmur.sidecar.os.process;

/** The signals that Murmur sends or forwards, with their numbers on Linux and on macOS. */
public enum PosixSignal {
    HUP(1, 1),
    INT(2, 2),
    QUIT(3, 3),
    ABRT(6, 6),
    KILL(9, 9),
    USR1(10, 30),
    USR2(12, 31),
    ALRM(14, 14),
    TERM(15, 15),
    CHLD(17, 20),
    CONT(18, 19),
    TSTP(20, 18),
    TTIN(21, 21),
    TTOU(22, 22),
    XCPU(24, 24),
    VTALRM(26, 26),
    PROF(27, 27),
    WINCH(28, 28),
    IO(29, 23),
    PWR(30, 0);

    static final long DEFAULT = 0;
    static final long IGNORE = 1;

    private final int number;

    PosixSignal(int onLinux, int onMac) {
        this.number = Libc.MAC ? onMac : onLinux;
    }

    int number() {
        return number;
    }

    /** Returns the exit code that shells report for a process killed by this signal. */
    public int exitCode() {
        return 128 + number;
    }

    /** Installs a native handler, {@link #DEFAULT} or {@link #IGNORE}, and returns the previous one. */
    long handleWith(long handler) {
        return Libc.call("signal", number, handler).value();
    }
}
