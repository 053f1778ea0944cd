package io.murmur.sidecar.feature.admin;

import io.murmur.config.Config;
import io.murmur.config.ConfigChange;
import io.murmur.config.text.ConfigException;
import io.murmur.sidecar.feature.admin.OperationException.Reason;
import io.murmur.sidecar.trust.security.Keyring;
import java.io.IOException;
import java.lang.System.Logger;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** Reloads the configuration of a running agent. An invalid configuration changes nothing. Thread-safe. */
public final class Reload {
    private static final Logger LOG = System.getLogger("io.murmur.sidecar.admin.Reload");

    private final ConfigSource source;
    private final ActiveKeys keys;
    private final Consumer<Config> check;

    /**
     * @param check throws {@link IllegalArgumentException} if an agent could not start on this host with a
     *     configuration
     */
    public Reload(ConfigSource source, ActiveKeys keys, Consumer<Config> check) {
        this.source = source;
        this.keys = keys;
        this.check = check;
    }

    /**
     * The result of a reload.
     *
     * @param applied the paths of the changed settings that are now in effect
     * @param restart the paths of the changed settings that require a restart
     */
    public record Result(List<String> applied, List<String> restart) {
        @Override
        public String toString() {
            return (applied.isEmpty() ? "no changes applied" : "applied: " + String.join(", ", applied))
                    + (restart.isEmpty() ? "" : "; after a restart: " + String.join(", ", restart));
        }
    }

    /** Reads the configuration and applies the reloadable settings. */
    public Result run() throws OperationException {
        try {
            Result result = apply();
            LOG.log(Logger.Level.INFO, "reloaded the configuration: {0}", result);
            return result;
        } catch (OperationException e) {
            LOG.log(Logger.Level.WARNING, "the configuration is unchanged: {0}", e.getMessage());
            throw e;
        }
    }

    private Result apply() throws OperationException {
        synchronized (keys) {
            ConfigChange change;
            Keyring ring;
            try {
                Config wanted = source.config();
                change = ConfigChange.of(keys.node().config(), wanted);
                if (!change.restart().isEmpty()) {
                    check.accept(wanted);
                }
                // An ephemeral agent follows a rotation in memory, so its unchanged setting may be outdated.
                boolean keeps = change.config().ephemeral()
                        && source.keyFile(change.config()) == null
                        && !change.applied().contains("security.keys");
                ring = keeps ? keys.ring() : source.keyring(change.config());
            } catch (ConfigException | IOException | IllegalArgumentException e) {
                throw new OperationException(Reason.CONFIGURATION, String.valueOf(e.getMessage()));
            }
            requireSharedKey(ring);
            List<String> taken = new ArrayList<>(change.applied());
            String setting = change.config().security().keys().isEmpty() ? "security.keyFile" : "security.keys";
            if (!ring.equals(keys.ring()) && !taken.contains(setting)) {
                taken.add(setting);
            }
            keys.apply(change.config(), ring);
            source.onReload(change.config());
            return new Result(List.copyOf(taken), change.restart());
        }
    }

    /** Successive keyrings must overlap, or the agent would be cut off immediately. */
    private void requireSharedKey(Keyring ring) throws OperationException {
        if (ring.keyIds().stream().noneMatch(keys.ring().keyIds()::contains)) {
            throw new OperationException(
                    Reason.CUT,
                    "the new keys share none with the current ones, so the agent would be cut off: put the new key"
                            + " beside the old one first, or restart the agent");
        }
    }
}
