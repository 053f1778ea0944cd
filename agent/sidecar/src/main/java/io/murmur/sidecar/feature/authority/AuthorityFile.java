package io.murmur.sidecar.feature.authority;

import io.murmur.config.text.FileVersion;
import io.murmur.protocol.wire.Bytes;
import io.murmur.sidecar.trust.authority.Authorities;
import io.murmur.sidecar.trust.authority.SwarmFile;
import io.murmur.sidecar.trust.security.KeyFile;
import java.io.IOException;
import java.lang.System.Logger;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Keeps the trusted authorities equal to the keys in {@code security.authority}. Not thread-safe. */
final class AuthorityFile {
    private static final Logger LOG = System.getLogger("io.murmur.sidecar.authority.AuthorityFile");

    private final String setting;
    private final @Nullable Path file;
    private final Authorities authorities;
    private final boolean ephemeral;

    /** The version that the trusted keys were loaded from. */
    private @Nullable FileVersion loaded;

    /** @param ephemeral whether the agent will not start again, and so needs no file */
    AuthorityFile(String setting, Authorities authorities, boolean ephemeral) {
        this.ephemeral = ephemeral;
        this.setting = setting;
        this.file = Authorities.fileOf(setting);
        this.authorities = authorities;
    }

    /** Loads the file if it has changed. If that throws, the trusted keys are unchanged. */
    void poll() throws IOException {
        FileVersion version = file == null ? null : FileVersion.of(file);
        if (file == null || (version != null && version.equals(loaded))) {
            return;
        }
        List<Bytes> keys;
        try {
            keys = Authorities.read(setting).all();
        } catch (IllegalArgumentException e) {
            throw new IOException(e.getMessage() + ". The agent keeps the keys that it loaded earlier", e);
        }
        if (Collections.disjoint(keys, authorities.all())) {
            throw new IOException("security.authority shares no key with the authority that this agent trusts: put the"
                    + " new key beside the old one first, or restart the agent to start over with it");
        }
        loaded = version;
        trust(keys);
    }

    /** Saves keys before trusting them, so that a restart cannot bring a retired authority back. */
    void save(List<Bytes> keys) throws IOException {
        if (file == null && ephemeral) {
            trust(keys);
            return;
        }
        String order = "the swarm has changed its authorities to " + Progress.text(keys) + ", and this agent cannot ";
        if (file == null) {
            throw new IOException(order + "follow, because security.authority is not a file: change it and restart");
        }
        try {
            if (!Files.isWritable(file)) {
                throw new AccessDeniedException(file.toString());
            }
            KeyFile.overwrite(file, keys.stream().map(SwarmFile.AUTHORITY::text).collect(Collectors.joining()));
        } catch (IOException e) {
            throw new IOException(
                    order + "write " + file + SwarmFile.reason(e) + ". Put these keys into it, in this order", e);
        }
        trust(keys);
    }

    private void trust(List<Bytes> keys) {
        if (!keys.equals(authorities.all())) {
            authorities.set(keys);
            LOG.log(Logger.Level.INFO, "the agent now trusts the authorities {0}", Progress.text(keys));
        }
    }
}
