package io.murmur.sidecar.voting;

import io.murmur.config.Config;
import io.murmur.hierarchical.voting.chain.Passports;
import io.murmur.hierarchical.voting.epoch.Passport;
import io.murmur.hierarchical.voting.epoch.Revocation;
import io.murmur.protocol.expiry.Lifetime;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.state.Scope;
import io.murmur.sidecar.authority.AuthorityKey;
import io.murmur.sidecar.authority.OwnPassport;
import io.murmur.sidecar.authority.PassportRequest;
import io.murmur.sidecar.authority.SwarmFileException;
import io.murmur.sidecar.feature.Feature;
import io.murmur.sidecar.node.Condition;
import io.murmur.sidecar.node.Creation;
import io.murmur.sidecar.node.Node;
import io.murmur.sidecar.publish.PublishedIndex;
import io.murmur.sidecar.publish.Publisher;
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
     * @param gauge receives a supplier of the seconds until the passport expires
     */
    public OwnCredentials(Node node, Store store, Consumer<LongSupplier> gauge) {
        Config.Security security = node.config().security();
        writeRequest(node.config(), store);
        tasks.add(Feature.every(REVOCATION_SECONDS, () -> deleteExpiredRevocations(node)));
        if (!security.passport().isEmpty()) {
            OwnPassport passport = new OwnPassport(
                    Path.of(security.passport()),
                    AuthorityKey.read(security.authority()),
                    node.publicKey(),
                    node.troubles(),
                    InstantSource.system());
            Publisher publisher = new Publisher(node);
            publish(passport, publisher);
            tasks.add(Feature.every(PASSPORT_SECONDS, () -> publish(passport, publisher)));
            gauge.accept(passport::secondsLeft);
        }
    }

    /** Without a valid passport the entry is left as it is, because a passport carries its own expiry. */
    private static void publish(OwnPassport file, Publisher publisher) {
        Passport passport = file.poll();
        if (passport != null) {
            String name = PublishedIndex.name(Passports.key(passport.key(), new Hasher()));
            var _ = publisher.publish(name, passport.encode(), Lifetime.FOREVER);
        }
    }

    /** Keeps revocations from accumulating. Scans the whole state; a rejected deletion is retried on the next scan. */
    private static void deleteExpiredRevocations(Node node) {
        node.view().state().forEach(Scope.SWARM, entry -> {
            boolean own = entry.owner() == node.self().id() && !entry.isTombstone();
            Revocation revocation = own ? Passports.revocation(entry) : null;
            if (revocation != null && revocation.untilMillis() <= System.currentTimeMillis()) {
                var _ = node.delete(entry.keyBytes(), Scope.SWARM, Condition.NONE, Creation.UNTRACED);
            }
        });
    }

    /** Writes a passport request to the data directory. An agent without one cannot be a voter. */
    private static void writeRequest(Config config, Store store) {
        String directory = config.store().dataDir();
        if (directory.isEmpty()) {
            return;
        }
        try {
            Path file = PassportRequest.of(store.owner(), Node.name(config)).write(Path.of(directory));
            LOG.log(Logger.Level.INFO, "the agent''s passport request is in {0}", file);
        } catch (SwarmFileException e) {
            LOG.log(Logger.Level.WARNING, "could not write the passport request: {0}", e.getMessage());
        }
    }

    @Override
    public void tick() {
        tasks.forEach(Feature::tick);
    }
}
