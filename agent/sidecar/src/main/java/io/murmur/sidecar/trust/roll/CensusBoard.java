package io.murmur.sidecar.trust.roll;

import io.murmur.protocol.merkle.Hash;
import io.murmur.voting.census.CensusResult;
import io.murmur.voting.census.CensusView;
import io.murmur.voting.census.Censuses;
import io.murmur.voting.census.proof.Roll;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArraySet;
import org.jspecify.annotations.Nullable;

/** What the event loop and the other threads share about censuses: the kernel's view, and the loaded roll. */
public final class CensusBoard {
    private final Set<Runnable> listeners = new CopyOnWriteArraySet<>();
    private volatile List<CensusView> view = List.of();
    private volatile @Nullable Roll roll;

    // confined to the event loop
    private long version;
    private List<Progress> progress = List.of();

    /** A view without its counts, which change thousands of times a second at the asker. */
    private record Progress(Hash id, CensusResult.Stage stage, boolean hasPlace, int choice, boolean counted) {
        static Progress of(CensusView view) {
            return new Progress(view.id(), view.result().stage(), view.hasPlace(), view.choice(), view.counted());
        }
    }

    /** Publishes a new view if anything has changed. Runs on the event loop. */
    public void refresh(Censuses censuses) {
        if (censuses.version() == version) {
            return;
        }
        version = censuses.version();
        view = censuses.view();
        List<Progress> before = progress;
        progress = view.stream().map(Progress::of).toList();
        if (!progress.equals(before)) {
            listeners.forEach(Runnable::run);
        }
    }

    public List<CensusView> view() {
        return view;
    }

    /** Adds a listener for every change but those of an open census's counts. It must not block. */
    public void addListener(Runnable listener) {
        listeners.add(listener);
    }

    public void removeListener(Runnable listener) {
        listeners.remove(listener);
    }

    /** Returns the roll with which this agent asks, or null if it has none. */
    public @Nullable Roll roll() {
        return roll;
    }

    public void roll(Roll loaded) {
        roll = loaded;
    }
}
