package io.murmur.sidecar.feature.admission;

import io.murmur.config.Config;
import io.murmur.protocol.expiry.Lifetime;
import io.murmur.protocol.host.Refusal;
import io.murmur.protocol.identity.Passport;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.sidecar.api.Feature;
import io.murmur.sidecar.host.node.Node;
import io.murmur.sidecar.host.publish.PublishedIndex;
import io.murmur.sidecar.host.publish.Publisher;
import io.murmur.sidecar.host.store.Store;
import io.murmur.sidecar.trust.authority.PassportRequest;
import io.murmur.sidecar.trust.authority.SwarmFileException;
import io.murmur.voting.chain.Passports;
import java.lang.System.Logger;
import java.nio.file.Path;
import java.util.List;

/** Reloads and publishes this agent's passport, and keeps revocations published. */
public final class OwnCredentials implements Feature {
    private static final Logger LOG = System.getLogger("io.murmur.sidecar.admission.OwnCredentials");

    private final Node node;
    private final PassportAdmission admission;
    private final Publisher publisher;
    private final String name;
    private final List<Feature> tasks;

    /** Starts the feature. The configuration must name an authority. */
    public OwnCredentials(Node node, Store store, PassportAdmission admission, RevocationEntries entries) {
        this.node = node;
        this.admission = admission;
        this.publisher = new Publisher(node);
        this.name = PublishedIndex.name(Passports.key(node.publicKey(), new Hasher()));
        this.tasks = List.of(
                Feature.every(1, this::publish),
                Feature.every(RevocationEntries.RECONCILE_SECONDS, () -> republish(entries)));
        writeRequest(node.config(), store, admission.reload() != null);
        entries.restore(node.view().state());
        admission.authorities().addListener(entries::reread);
        publish();
    }

    /**
     * Where greetings carry passports, only voters publish theirs: a million would not fit into the state. Without a
     * valid passport the entry is left as it is, because a passport carries its own expiry. While the authority is
     * being replaced, its successor finds the passports to sign in these entries.
     */
    private void publish() {
        Passport passport = admission.reload();
        if (passport != null) {
            boolean delegated = admission.isDelegated();
            boolean isNeeded = node.config().security().envelopeMin() < 3
                    || admission.authorities().all().size() > 1;
            var _ = passport.votes() || (!delegated && isNeeded)
                    ? publisher.publish(name, passport.encode(), Lifetime.FOREVER)
                    : publisher.withdraw(name);
        }
    }

    /** No peer accepts the writes of a revoked agent, which would report them as lost when it stops. */
    private void republish(RevocationEntries entries) {
        if (admission.checkSelf() != Refusal.REVOKED) {
            entries.reconcile(node);
        }
    }

    /** Writes a passport request to the data directory. An agent without one cannot have a passport. */
    private static void writeRequest(Config config, Store store, boolean hasPassport) {
        String directory = config.store().dataDir();
        if (directory.isEmpty()) {
            return;
        }
        try {
            Path file = PassportRequest.of(store.owner(), Node.name(config)).write(Path.of(directory));
            LOG.log(
                    hasPassport ? Logger.Level.DEBUG : Logger.Level.INFO,
                    "the agent''s passport request is in {0}",
                    file);
        } catch (SwarmFileException e) {
            LOG.log(Logger.Level.WARNING, "could not write the passport request: {0}", e.getMessage());
        }
    }

    @Override
    public void tick() {
        tasks.forEach(Feature::tick);
    }
}
