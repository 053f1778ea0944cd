package io.murmur.sidecar.trouble;

import io.murmur.sidecar.Main;
import java.io.IOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDescs;
import java.lang.constant.MethodTypeDesc;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardWatchEventKinds;
import java.nio.file.WatchKey;
import java.nio.file.WatchService;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/**
 * Runs an ordinary agent whose wall clock can be shifted and whose heap can be filled at run time, through a control
 * file.
 */
public final class FaultInjector {
    private static final String FILE = "murmur.faults";
    private static final Path CLOCKS = Path.of("io/murmur/sidecar/os/transport/MachineClocks$1.class");
    private static final int PIECE_BYTES = 64 << 10;

    private static final List<byte[]> BALLAST = new ArrayList<>();
    private static volatile long aheadMillis;

    private FaultInjector() {}

    /**
     * The faults to inject.
     *
     * @param aheadMillis the wall clock's offset
     * @param heapPercent the minimum heap usage
     */
    record State(long aheadMillis, int heapPercent) {
        static final State HEALTHY = new State(0, 0);

        void write(Path file) throws IOException {
            Path next = Files.writeString(file.resolveSibling("faults.next"), aheadMillis + " " + heapPercent);
            Files.move(next, file, StandardCopyOption.ATOMIC_MOVE);
        }

        static State read(Path file) throws IOException {
            String[] words = Files.readString(file).split(" ", 2);
            return new State(Long.parseLong(words[0]), Integer.parseInt(words[1]));
        }
    }

    public static void main(String[] args) throws IOException {
        Path file = Path.of(System.getProperty(FILE));
        apply(State.read(file));
        Thread.ofPlatform().daemon().name("faults").start(() -> follow(file));
        Main.main(args);
    }

    /** Returns the JVM option that sets the control file. */
    static String option(Path file) {
        return "-D" + FILE + "=" + file;
    }

    /** Applies every change to the control file. */
    private static void follow(Path file) {
        try (WatchService changes = file.getFileSystem().newWatchService()) {
            Objects.requireNonNull(file.getParent()).register(changes, StandardWatchEventKinds.ENTRY_CREATE);
            State now = State.HEALTHY;
            do {
                State next = State.read(file);
                if (!next.equals(now)) {
                    apply(next);
                    now = next;
                }
            } while (awaitChange(changes));
        } catch (IOException | InterruptedException theTestIsOver) {
            // keep the current state
        }
    }

    private static boolean awaitChange(WatchService changes) throws InterruptedException {
        WatchKey key = changes.take();
        key.pollEvents();
        return key.reset();
    }

    private static void apply(State state) {
        aheadMillis = state.aheadMillis;
        BALLAST.clear();
        System.gc();
        long wanted = Runtime.getRuntime().maxMemory() / 100 * state.heapPercent;
        // a nearly full heap is collected more thoroughly, which makes room again
        for (long used = usedBytes(); used < wanted; used = usedBytes()) {
            for (long bytes = used; bytes < wanted; bytes += PIECE_BYTES) {
                BALLAST.add(new byte[PIECE_BYTES]);
            }
            System.gc();
        }
    }

    private static long usedBytes() {
        return ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed();
    }

    /** Returns the shifted wall clock that the agent reads. */
    public static long wallMillis() {
        return System.currentTimeMillis() + aheadMillis;
    }

    /**
     * Writes a copy of the clock class that calls {@link #wallMillis}. At the front of the class path, it shadows the
     * original.
     */
    static void patchClocks(Path directory) throws IOException {
        byte[] original;
        try (var in = Main.class.getResourceAsStream("/" + CLOCKS)) {
            if (in == null) {
                throw new IOException("there is no " + CLOCKS);
            }
            original = in.readAllBytes();
        }
        Path changed = directory.resolve(CLOCKS);
        Files.createDirectories(directory.resolve(CLOCKS).getParent());
        Files.write(changed, changed(original));
    }

    private static byte[] changed(byte[] original) throws IOException {
        ClassDesc here = ClassDesc.of(FaultInjector.class.getName());
        MethodTypeDesc reading = MethodTypeDesc.of(ConstantDescs.CD_long);
        int[] found = new int[1];
        ClassFile file = ClassFile.of();
        byte[] changed =
                file.transformClass(file.parse(original), ClassTransform.transformingMethodBodies((code, element) -> {
                    if (element instanceof InvokeInstruction call && call.name().equalsString("currentTimeMillis")) {
                        code.invokestatic(here, "wallMillis", reading);
                        found[0]++;
                    } else {
                        code.with(element);
                    }
                }));
        if (found[0] == 0) {
            throw new IOException(CLOCKS + " does not read the wall clock");
        }
        return changed;
    }
}
