package io.murmur.nativeimage;

import java.lang.ref.Cleaner;

/** Runs tasks after garbage collections, on one thread. The runtime sends no notifications of its own. */
final class AfterCollections {
    private static final Cleaner CLEANER = Cleaner.create();

    private AfterCollections() {}

    /** Runs a task after each collection, which finds the new object unreachable. */
    static void run(Runnable task) {
        CLEANER.register(new Object(), () -> {
            task.run();
            run(task);
        });
    }
}
