package io.murmur.sidecar.os.process;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;

/**
 * File descriptors above 2 that a child inherits, such as those of {@code <(...)} or of make's job server. Only Linux
 * lists them.
 *
 * @param targets what each refers to, because a closed one's number is used again
 */
public record Descriptors(Map<Integer, Path> targets) {
    static final Descriptors NONE = new Descriptors(Map.of());

    /** Returns those that the caller has passed. Call it before this process opens sockets or secret files. */
    public static Descriptors ofCaller() {
        Descriptors open = open();
        open.targets.keySet().removeIf(descriptor -> !CallerState.mayHavePassed(descriptor));
        return open;
    }

    static Descriptors open() {
        Map<Integer, Path> targets = new HashMap<>();
        for (File link : Objects.requireNonNullElse(new File("/proc/self/fd").listFiles(), new File[0])) {
            try {
                targets.put(Integer.parseInt(link.getName()), Files.readSymbolicLink(link.toPath()));
            } catch (IOException e) {
                // it is closed by now
            }
        }
        targets.keySet().removeIf(descriptor -> descriptor <= 2);
        return new Descriptors(targets);
    }

    /** Returns those of another set that have not changed since. */
    Descriptors retaining(Descriptors earlier) {
        Map<Integer, Path> same = new HashMap<>(targets);
        same.entrySet().retainAll(earlier.targets.entrySet());
        return new Descriptors(same);
    }
}
