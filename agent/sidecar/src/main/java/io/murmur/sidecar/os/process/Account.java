package io.murmur.sidecar.os.process;

import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.util.Arrays;
import java.util.List;

/**
 * A user of this machine.
 *
 * @param name its id in decimal, if the user database lacks it
 * @param groups the ids of its groups in that database
 */
public record Account(String name, List<Integer> groups) {
    private static final int TEXT_BYTES = 16 << 10;
    private static final int GROUPS_MAX = 1_024;

    /** Returns the effective user id of this process. */
    public static int ownUser() {
        return Libc.call("geteuid").asInt();
    }

    /** Returns the effective group id of this process. */
    public static int ownGroup() {
        return Libc.call("getegid").asInt();
    }

    public static Account of(int user) {
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment passwd = arena.allocate(JAVA_LONG, 6);
            MemorySegment text = arena.allocate(TEXT_BYTES);
            MemorySegment found = arena.allocate(JAVA_LONG);
            var _ = Libc.call("getpwuid_r", user, passwd.address(), text.address(), TEXT_BYTES, found.address());
            if (found.get(JAVA_LONG, 0) == 0) {
                return new Account(Integer.toUnsignedString(user), List.of());
            }
            long name = passwd.get(JAVA_LONG, 0);
            int primaryGroup = passwd.get(JAVA_INT, 20);
            MemorySegment groups = arena.allocate(JAVA_INT, GROUPS_MAX);
            MemorySegment count = arena.allocateFrom(JAVA_INT, GROUPS_MAX);
            var _ = Libc.call("getgrouplist", name, primaryGroup, groups.address(), count.address());
            return new Account(
                    Libc.string(name),
                    Arrays.stream(groups.toArray(JAVA_INT))
                            .limit(count.get(JAVA_INT, 0))
                            .boxed()
                            .toList());
        }
    }
}
