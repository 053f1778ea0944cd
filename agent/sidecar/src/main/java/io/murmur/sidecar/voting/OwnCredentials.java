package io.murmur.sidecar.voting;

import io.murmur.config.Config;
import io.murmur.sidecar.authority.AuthorityKey;
import io.murmur.sidecar.authority.OwnPassport;
import io.murmur.sidecar.authority.Request;
import io.murmur.sidecar.authority.SwarmFileException;
import io.murmur.sidecar.feature.Feature;
import io.murmur.sidecar.node.Node;
import io.murmur.sidecar.store.Store;
import java.lang.System.Logger;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/** Publishes this agent's passport, and deletes the revocations that it published once they have expired. */
public final class OwnCredentials implements Feature {
    private static final Logger LOG = System.getLogger(OwnCredentials.class.getName());
    private static final int PASSPORT_SECONDS = 5;
    private static final int REVOCATION_SECONDS = 3_600;

    private final List<Feature> tasks = new ArrayList<>();

    /**
     * Reads the passport, if the agent has one. The configuration must name an authority.
     *
     * @param gauge receives the source of the seconds until the passport expires
     */
    public OwnCredentials(Node node, Store store, Consumer<LongSupplier> gauge) {
        Config.Security security = node.config().security();
        writeRequest(node.config(), store);
        tasks.add(Feature.every(REVOCATION_SECONDS, new OldRevocations(node, InstantSource.system())::look));
        if (!security.passport().isEmpty()) {
            OwnPassport passport = new OwnPassport(
                    Path.of(security.passport()),
                    AuthorityKey.read(security.authority()),
                    node.publicKey(),
                    node.troubles(),
                    InstantSource.system());
            PassportEntry entry = new PassportEntry(node);
            entry.tell(passport.look());
            tasks.add(Feature.every(PASSPORT_SECONDS, () -> entry.tell(passport.look())));
            gauge.accept(passport::secondsLeft);
        }
    }

    /** Writes a passport request beside the store. An agent without a store cannot be a voter. */
    private static void writeRequest(Config config, Store store) {
        String folder = config.store().dataDir();
        if (folder.isEmpty()) {
            return;
        }
        try {
            Path file = Request.of(store.owner(), Node.name(config)).write(Path.of(folder));
            LOG.log(Logger.Level.INFO, "the agent''s request for a passport is {0}", file);
        } catch (SwarmFileException e) {
            LOG.log(Logger.Level.WARNING, "no request for a passport could be written: {0}", e.getMessage());
        }
    }

    @Override
    public void tick() {
        tasks.forEach(Feature::tick);
    }
}
