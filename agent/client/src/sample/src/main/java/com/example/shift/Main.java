package com.example.shift;

import io.murmur.client.EntryChange;
import io.murmur.client.GroupLeader;
import io.murmur.client.MurmurClient;
import io.murmur.client.MurmurException;
import io.murmur.client.SwarmEntries;
import io.murmur.client.SwarmEntry;
import io.murmur.client.SwarmWatch;
import io.murmur.client.VersionConflictException;
import java.time.Duration;

/**
 * Runs next to each agent. Every instance watches the current shift, a shared setting, but only the leader's instance
 * acts on it.
 */
public final class Main {
    private static final String SHIFT = "sample/shift";

    private final MurmurClient murmur = MurmurClient.create();
    private final SwarmEntries settings = murmur.entries();

    private Main() {}

    /** Runs until the process is stopped. */
    public static void main(String[] args) {
        Main main = new Main();
        main.murmur.awaitReady(Duration.ofMinutes(1));
        main.initialise();
        Thread.ofPlatform().daemon().start(main::watchLeader);
        main.watchShift();
    }

    /** Sets the initial value, unless another instance already has. */
    private void initialise() {
        try {
            settings.putIfAbsent(SHIFT, "day");
        } catch (VersionConflictException e) {
            System.out.println("the shift is already set");
        }
    }

    private void watchShift() {
        try (SwarmWatch<EntryChange> watch = settings.watch(SHIFT)) {
            watch.forEach(change -> act());
        }
    }

    private void watchLeader() {
        try (SwarmWatch<GroupLeader> watch = murmur.watchLeader()) {
            for (GroupLeader leader : watch) {
                if (leader.acts()) {
                    act();
                }
            }
        }
    }

    /**
     * Checks leadership immediately before acting. A write to an external system would carry the term as a fencing
     * token.
     */
    private synchronized void act() {
        try {
            GroupLeader leader = murmur.leader();
            String shift = settings.get(SHIFT).map(SwarmEntry::text).orElse("none");
            System.out.println(
                    leader.acts() ? "term " + leader.term() + ": " + shift + " begins" : "not the leader: " + shift);
        } catch (MurmurException e) {
            if (!e.isTemporary()) {
                throw e;
            }
            System.out.println("agent unavailable, waiting for the next change: " + e.getMessage());
        }
    }
}
