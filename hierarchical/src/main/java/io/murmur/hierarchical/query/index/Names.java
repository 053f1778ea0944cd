package io.murmur.hierarchical.query.index;

import java.util.ArrayList;
import java.util.List;

/** The names below each group or unit that this agent leads, from level 0 up to the highest that anyone has needed. */
final class Names {
    /** In report intervals. Collecting the names again costs three datagrams a group; keeping them, almost nothing. */
    private static final int RETENTION = 3_600;

    private final IndexContext context;
    private final List<UnitNames> levels = new ArrayList<>(0);
    private long usedNanos;

    Names(IndexContext context) {
        this.context = context;
    }

    /** Returns the names at a level that this agent leads, and starts collecting them if necessary. */
    UnitNames at(int level) {
        usedNanos = context.nowNanos();
        dropFormer();
        while (levels.size() <= level) {
            levels.add(new UnitNames(context, levels.size()));
            refresh(levels.size() - 1);
        }
        return levels.get(level);
    }

    /** Handles a message from a child. Returns whether its names have changed. */
    boolean receive(IndexMessage message, long from) {
        int level = message.topic().level() + 1;
        return level < levels.size() && levels.get(level).receive(message, from);
    }

    /** Returns whether a level has all that it was waiting for, so that a refresh makes it ready. */
    boolean mayBecomeReady() {
        return levels.stream()
                .filter(names -> !names.isReady())
                .findFirst()
                .filter(names -> !names.awaitsChild())
                .isPresent();
    }

    /** Recomputes all levels, and sends what is due. */
    void refresh() {
        dropFormer();
        for (int level = 0; level < levels.size(); level++) {
            refresh(level);
        }
    }

    private void refresh(int level) {
        levels.get(level).refresh(level == 0 ? null : levels.get(level - 1));
    }

    private void dropFormer() {
        for (int level = 0; level < levels.size(); level++) {
            if (!context.publishes(levels.get(level).topic())) {
                levels.subList(level, levels.size()).clear();
            }
        }
    }

    /** Drops the names if nobody has needed them for long. */
    void expire() {
        if (context.nowNanos() - usedNanos >= context.reportsNanos(RETENTION)) {
            levels.clear();
        }
    }

    boolean isEmpty() {
        return levels.isEmpty();
    }
}
