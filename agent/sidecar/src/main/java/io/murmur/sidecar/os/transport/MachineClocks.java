package io.murmur.sidecar.os.transport;

/** A machine's three clocks: monotonic, wall and uptime. Comparing them reveals suspends and wall-clock steps. */
interface MachineClocks {
    /** The {@link #uptimeNanos} of a system that does not report it. */
    long UNKNOWN = -1;

    /** Returns monotonic nanoseconds since an arbitrary origin. On most systems this clock stops during a suspend. */
    long awakeNanos();

    /** Returns milliseconds since the Unix epoch, by a clock that operators and NTP may step. */
    long wallMillis();

    /** Returns nanoseconds since boot, including suspends, with a resolution of 10 ms; or {@link #UNKNOWN}. */
    long uptimeNanos();

    /** Returns this machine's clocks. Only Linux reports its uptime. */
    static MachineClocks system() {
        return new MachineClocks() {
            @Override
            public long awakeNanos() {
                return System.nanoTime();
            }

            @Override
            public long wallMillis() {
                return System.currentTimeMillis();
            }

            @Override
            public long uptimeNanos() {
                return Uptime.nanos();
            }
        };
    }
}
