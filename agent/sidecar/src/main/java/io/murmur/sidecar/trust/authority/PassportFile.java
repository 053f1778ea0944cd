package io.murmur.sidecar.trust.authority;

import io.murmur.config.text.FileVersion;
import io.murmur.protocol.identity.Passport;
import io.murmur.protocol.wire.Bytes;
import io.murmur.sidecar.trust.security.VoteSignatures;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** A file with a passport. It is read and verified again only when it or the authorities change. Not thread-safe. */
public final class PassportFile {
    private final Path path;
    private final Authorities authorities;

    /** Replaces the disk for an agent without one. */
    private final @Nullable Map<Path, Credential> memory;

    private @Nullable Object version;
    private List<Bytes> verifiedWith = List.of();
    private @Nullable Credential credential;
    private String error = "";
    private boolean authentic;

    /** Uses the thread-safe {@code memory} instead of the disk, unless that is null. */
    public PassportFile(Path path, Authorities authorities, @Nullable Map<Path, Credential> memory) {
        this.path = path;
        this.authorities = authorities;
        this.memory = memory;
    }

    /** Returns another reader of this file, for another thread. */
    public PassportFile reopen() {
        return sibling("");
    }

    /** Returns the file for the delegated passport, for the time that this one holds a passport of the authority. */
    public PassportFile enrolled() {
        return sibling(".enrolled");
    }

    /** Returns the file for the delegated passport before the last renewal, which a wrong clock may have spoilt. */
    public PassportFile previous() {
        return sibling(".previous");
    }

    private PassportFile sibling(String suffix) {
        return new PassportFile(path.resolveSibling(path.getFileName() + suffix), authorities, memory);
    }

    /** Looks at the file again. Returns whether it has changed since the last call, or this is the first. */
    public boolean poll() {
        Object now = version();
        boolean changed = !Objects.equals(now, version) || (credential == null && error.isEmpty());
        version = now;
        // An unreadable file is always retried, because a change of permissions does not change its version.
        if (changed || (credential == null && now != null)) {
            read();
        }
        List<Bytes> keys = authorities.all();
        if (credential != null && !keys.equals(verifiedWith)) {
            verifiedWith = keys;
            authentic = authorities.validate(credential, 0, new VoteSignatures()) != Passport.ValidationError.FOREIGN;
        }
        return changed;
    }

    private @Nullable Object version() {
        return memory == null ? FileVersion.of(path) : memory.get(path);
    }

    private void read() {
        verifiedWith = List.of();
        authentic = false;
        try {
            credential = memory == null ? SwarmFile.CREDENTIAL.read(path) : memory.get(path);
            error = credential == null ? "the agent has no passport yet" : "";
        } catch (SwarmFileException e) {
            credential = null;
            error = String.valueOf(e.getMessage());
        }
    }

    /** Says where the passport is kept, for a log. */
    public String place() {
        return memory == null ? path.toString() : "memory";
    }

    public Path path() {
        return path;
    }

    /** Returns the content as of the last poll, or null if the file is missing or unreadable. */
    public @Nullable Credential credential() {
        return credential;
    }

    /** Returns why there is no {@link #credential}. */
    public String error() {
        return error;
    }

    /** Returns the content if a trusted authority stands behind it and it is for an agent, whatever its period. */
    public @Nullable Credential credentialOf(Bytes agent) {
        return credential != null && authentic && credential.passport().key().equals(agent) ? credential : null;
    }

    /** Returns why the content is invalid at a time, or null. */
    public Passport.@Nullable ValidationError validate(long nowMillis) {
        if (credential == null || !authentic) {
            return Passport.ValidationError.FOREIGN;
        }
        if (nowMillis < credential.passport().fromMillis()) {
            return Passport.ValidationError.EARLY;
        }
        return nowMillis < credential.passport().untilMillis() ? null : Passport.ValidationError.EXPIRED;
    }

    /** Replaces the file atomically. */
    public void write(Credential next) throws SwarmFileException {
        if (memory == null) {
            SwarmFile.CREDENTIAL.replace(path, next);
        } else {
            memory.put(path, next);
        }
        version = version();
        read();
        var _ = poll();
    }
}
