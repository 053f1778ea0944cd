package io.murmur.sidecar.feature.census;

import io.murmur.bls.BlsUnavailableException;
import io.murmur.config.text.FileVersion;
import io.murmur.protocol.wire.Bytes;
import io.murmur.sidecar.trust.authority.Authorities;
import io.murmur.sidecar.trust.authority.SwarmFileException;
import io.murmur.sidecar.trust.roll.CensusBoard;
import io.murmur.sidecar.trust.roll.RollFile;
import io.murmur.voting.census.proof.Roll;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/** Tracks the file in {@code security.roll}. An invalid file does not displace the roll that was loaded earlier. */
final class RollLoader {
    private static final Logger LOG = System.getLogger("io.murmur.sidecar.census.RollLoader");

    /** A change of permissions does not change a file's version, so an unreadable file is retried this often. */
    private static final int RETRY_POLLS = 30;

    private final Path file;
    private final Authorities authorities;
    private final CensusBoard board;
    private final Executor background;

    private @Nullable FileVersion version;
    private List<Bytes> trusted;
    private int polls;
    private CompletableFuture<String> loading;
    private String error = "";

    /** Starts loading. A million places take seconds, so {@code background} must not be a thread that others share. */
    RollLoader(Path file, Authorities authorities, CensusBoard board, Executor background) {
        this.file = file;
        this.authorities = authorities;
        this.board = board;
        this.background = background;
        version = FileVersion.of(file);
        trusted = authorities.all();
        loading = CompletableFuture.supplyAsync(this::load, background);
    }

    /** Starts loading the file again if it has changed. Returns why it is invalid, or an empty string. */
    synchronized String poll() {
        if (loading.isDone()) {
            error = loading.join();
            if (hasChanged() || (!error.isEmpty() && ++polls % RETRY_POLLS == 0)) {
                reload();
            }
        }
        return error;
    }

    /** Returns the load of the file as it is now. It completes with why the file is invalid, or an empty string. */
    synchronized CompletableFuture<String> current() {
        String _ = poll();
        if (hasChanged()) { // since the start of a load that is still running
            reload();
        }
        return loading;
    }

    private boolean hasChanged() {
        return !Objects.equals(FileVersion.of(file), version) || !trusted.equals(authorities.all());
    }

    /** Loads run one after another, so that an earlier roll never displaces a later one. */
    private void reload() {
        version = FileVersion.of(file);
        trusted = authorities.all();
        loading = loading.thenApplyAsync(_ -> load(), background);
    }

    private String load() {
        try {
            Roll roll = RollFile.read(file, authorities);
            board.roll(roll);
            LOG.log(
                    Level.INFO,
                    "loaded roll {0} with {1} agents",
                    roll.header().root().hex(),
                    String.valueOf(roll.header().size()));
            return "";
        } catch (SwarmFileException | BlsUnavailableException e) {
            return "security.roll: " + e.getMessage();
        }
    }
}
