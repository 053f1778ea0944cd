package io.murmur.sidecar.host.store;

import java.io.EOFException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.concurrent.TimeoutException;
import org.h2.mvstore.DataUtils;
import org.h2.mvstore.MVStoreException;
import org.jspecify.annotations.Nullable;

/** Thrown when a data directory cannot be used. */
public final class StoreException extends Exception {
    private static final String ADVICE =
            ". Restore it from a backup, or move agent.mv away. The agent is then a new member: give it"
                    + " a seed if it has none (--join), and a new passport if it had one";

    /** The kind of failure. */
    public enum Reason {
        /** Another agent has the store open. */
        IN_USE,
        /** The data is damaged, or was written by another program. */
        CORRUPT,
        /** This process cannot read or write the store. */
        INACCESSIBLE
    }

    private final Reason reason;

    private StoreException(Reason reason, Path directory, String detail, @Nullable Throwable cause) {
        super(directory + ": " + detail, cause);
        this.reason = reason;
    }

    static StoreException inaccessible(Path directory, String detail, @Nullable Throwable cause) {
        return new StoreException(Reason.INACCESSIBLE, directory, detail, cause);
    }

    static StoreException inUse(Path directory, @Nullable Throwable cause) {
        return new StoreException(Reason.IN_USE, directory, "is in use by another agent", cause);
    }

    static StoreException corrupt(Path directory, String detail, @Nullable Throwable cause) {
        return new StoreException(Reason.CORRUPT, directory, "agent.mv is damaged: " + detail + ADVICE, cause);
    }

    /** Translates an MVStore error. */
    static StoreException of(Path directory, MVStoreException e) {
        return switch (e.getCause() instanceof EOFException ? DataUtils.ERROR_CHUNK_NOT_FOUND : e.getErrorCode()) {
            case DataUtils.ERROR_FILE_LOCKED -> inUse(directory, e);
            case DataUtils.ERROR_READING_FAILED, DataUtils.ERROR_WRITING_FAILED ->
                inaccessible(directory, "cannot be used: " + describe(e), e);
            case DataUtils.ERROR_CHUNK_NOT_FOUND -> corrupt(directory, "it is truncated or partly overwritten", e);
            default -> corrupt(directory, "it cannot be read", e);
        };
    }

    /** Returns a short description of the root cause. */
    public static String describe(Throwable e) {
        Throwable root = e;
        while (root.getCause() != null) {
            root = root.getCause();
        }
        if (root instanceof AccessDeniedException) {
            return "permission denied";
        }
        if (root instanceof NoSuchFileException) {
            return "no such file or directory";
        }
        if (root instanceof TimeoutException) {
            return "the disk is not responding";
        }
        String message = root instanceof FileSystemException system ? system.getReason() : root.getMessage();
        return message == null ? root.getClass().getSimpleName() : message;
    }

    public Reason reason() {
        return reason;
    }
}
