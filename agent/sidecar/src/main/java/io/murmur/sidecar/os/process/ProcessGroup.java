package io.murmur.sidecar.os.process;

import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

/**
 * A command and all its descendants: its process group, plus any groups that descendants have created, as
 * {@code timeout} does. Only a daemon escapes, by leaving both the group and its parent. Not thread-safe.
 */
public final class ProcessGroup {
    private static final int STAT_STATE = 0;
    private static final int STAT_GROUP = 2;
    private static final int STAT_THREADS = 17;

    private final int leader;
    private final Set<Integer> ids = new LinkedHashSet<>();

    ProcessGroup(int leader) {
        this.leader = leader;
        ids.add(leader);
    }

    int id() {
        return leader;
    }

    static int own() {
        return Libc.call("getpgrp").asInt();
    }

    /** Signals every process in these groups. */
    public void signal(PosixSignal signal) {
        findGroups();
        ids.forEach(id -> Libc.call("kill", -id, signal.number()));
    }

    /** Signals only the command's own group, as a terminal would. */
    void signalOwn(PosixSignal signal) {
        if (ids.contains(leader)) {
            Libc.call("kill", -leader, signal.number());
        }
    }

    /** Notes the groups of the present descendants, which cannot be found once their parents have exited. */
    void findGroups() {
        forgetEmptyGroups();
        if (ids.contains(leader)) {
            ProcessHandle.of(leader).stream()
                    .flatMap(ProcessHandle::descendants)
                    .map(process -> Libc.call("getpgid", process.pid()).asInt())
                    .filter(id -> id > 1 && id != own())
                    .forEach(ids::add);
        }
    }

    /**
     * Returns whether any process remains. Zombies do not count, because many containers have no init process to reap
     * them.
     */
    public boolean isAlive() {
        forgetEmptyGroups();
        return !ids.isEmpty() && (Libc.MAC || !hasOnlyZombies());
    }

    /** The id of an empty group may be reused. */
    private void forgetEmptyGroups() {
        ids.removeIf(id -> {
            Libc.Result probe = Libc.call("kill", -id, 0);
            return probe.asInt() < 0 && probe.errno() == Libc.ESRCH;
        });
    }

    private boolean hasOnlyZombies() {
        List<String[]> members = Stream.of(Objects.requireNonNullElse(new File("/proc").list(), new String[0]))
                .filter(name -> Character.isDigit(name.charAt(0)))
                .map(ProcessGroup::stat)
                .filter(stat -> stat.length > STAT_THREADS && ids.contains(Integer.valueOf(stat[STAT_GROUP])))
                .toList();
        return !members.isEmpty()
                && members.stream().allMatch(stat -> stat[STAT_STATE].equals("Z") && stat[STAT_THREADS].equals("1"));
    }

    /** Returns the fields of {@code /proc/PID/stat} after the program name; empty if the process is gone. */
    private static String[] stat(String pid) {
        try {
            String line = Files.readString(Path.of("/proc", pid, "stat"), StandardCharsets.ISO_8859_1);
            return line.substring(line.lastIndexOf(')') + 1).strip().split(" ", -1);
        } catch (IOException gone) {
            return new String[0];
        }
    }
}
