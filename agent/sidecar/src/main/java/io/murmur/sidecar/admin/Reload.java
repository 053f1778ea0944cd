package io.murmur.sidecar.admin;

import io.murmur.config.Config;
import io.murmur.config.ConfigChange;
import io.murmur.config.text.ConfigException;
import io.murmur.sidecar.admin.OperationException.Reason;
import io.murmur.sidecar.security.Keyring;
import java.io.IOException;
import java.lang.System.Logger;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** Has a running agent read its configuration again. A configuration that is wrong changes nothing. For any thread. */
public final class Reload {
    private static final Logger LOG = System.getLogger(Reload.class.getName());

    private final ConfigSource source;
    private final LiveKeys keys;
    private final Consumer<Config> check;

    /** @param check throws an {@link IllegalArgumentException} if an agent with the configuration could not start here */
    public Reload(ConfigSource source, LiveKeys keys, Consumer<Config> check) {
        this.source = source;
        this.keys = keys;
        this.check = check;
    }

    /**
     * What came of it.
     *
     * @param taken the paths of the settings that have changed and are in force
     * @param restart the paths of the settings that have changed and need a restart
     */
    public record Result(List<String> taken, List<String> restart) {
        @Override
        public String toString() {
            return (taken.isEmpty() ? "nothing changes now" : "in force now: " + String.join(", ", taken))
                    + (restart.isEmpty() ? "" : "; after a restart: " + String.join(", ", restart));
        }
    }

    /** Reads the configuration, and takes what may change while the agent runs. */
    public Result now() throws OperationException {
        try {
            Result result = take();
            LOG.log(Logger.Level.INFO, "read the configuration again: {0}", result);
            return result;
        } catch (OperationException e) {
            LOG.log(Logger.Level.WARNING, "the configuration stays as it was: {0}", e.getMessage());
            throw e;
        }
    }

    private Result take() throws OperationException {
        synchronized (keys) {
            ConfigChange change;
            Keyring ring;
            try {
                Config wanted = source.config();
                change = ConfigChange.of(keys.node().config(), wanted);
                if (!change.restart().isEmpty()) {
                    check.accept(wanted);
                }
                ring = source.keyring(change.config());
            } catch (ConfigException | IOException | IllegalArgumentException e) {
                throw new OperationException(Reason.CONFIGURATION, String.valueOf(e.getMessage()));
            }
            refuseCut(ring);
            List<String> taken = new ArrayList<>(change.taken());
            String place = change.config().security().keys().isEmpty() ? "security.keyFile" : "security.keys";
            if (!ring.equals(keys.ring()) && !taken.contains(place)) {
                taken.add(place);
            }
            keys.take(change.config(), ring);
            source.taken(change.config());
            return new Result(List.copyOf(taken), change.restart());
        }
    }

    /** A change of keys goes by steps that have a key in common. Without one, the agent would be cut off at once. */
    private void refuseCut(Keyring ring) throws OperationException {
        if (ring.numbers().stream().noneMatch(keys.ring().numbers()::contains)) {
            throw new OperationException(
                    Reason.CUT,
                    "none of the new keys is one that the agent has now, so it would be cut off at once: put the new key"
                            + " beside the old one first, or restart the agent");
        }
    }
}
