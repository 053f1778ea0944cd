package io.murmur.sidecar.run;

import io.murmur.config.Config;
import io.murmur.config.HeapShares;
import io.murmur.sidecar.admin.ConfigSource;
import io.murmur.sidecar.admin.KeyEntries;
import io.murmur.sidecar.admin.OperationRoutes;
import io.murmur.sidecar.admin.Operations;
import io.murmur.sidecar.dns.DnsServer;
import io.murmur.sidecar.event.EventRoutes;
import io.murmur.sidecar.event.Handlers;
import io.murmur.sidecar.feature.Feature;
import io.murmur.sidecar.health.Troubles;
import io.murmur.sidecar.http.Route;
import io.murmur.sidecar.kv.Entries;
import io.murmur.sidecar.kv.EntryRoutes;
import io.murmur.sidecar.kv.RequestKeys;
import io.murmur.sidecar.ledger.LedgerGossip;
import io.murmur.sidecar.ledger.LedgerHost;
import io.murmur.sidecar.ledger.LedgerRoutes;
import io.murmur.sidecar.log.IsolationWatch;
import io.murmur.sidecar.node.MemoryTrouble;
import io.murmur.sidecar.node.Node;
import io.murmur.sidecar.node.Observer;
import io.murmur.sidecar.security.Keyring;
import io.murmur.sidecar.service.Catalogue;
import io.murmur.sidecar.service.ChoiceRoutes;
import io.murmur.sidecar.service.LoadReport;
import io.murmur.sidecar.service.ServiceRoutes;
import io.murmur.sidecar.service.Services;
import io.murmur.sidecar.service.TagRoutes;
import io.murmur.sidecar.service.TagRule;
import io.murmur.sidecar.store.Store;
import io.murmur.sidecar.swarm.Counts;
import io.murmur.sidecar.swarm.SwarmRoutes;
import io.murmur.sidecar.telemetry.AgentTelemetry;
import io.murmur.sidecar.voting.DecisionRoutes;
import io.murmur.sidecar.voting.OwnCredentials;
import io.murmur.sidecar.voting.QuorumTrouble;
import io.murmur.sidecar.watch.Feed;
import io.murmur.sidecar.watch.Watches;
import java.net.UnknownHostException;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The features of one agent. A new feature is added in {@link #start}. */
final class Features {
    private static final int LOAD_REPORT_SECONDS = 10;

    /** In starting order. */
    private final List<Feature> all = new ArrayList<>();

    private final Feed feed;
    private final IsolationWatch isolation;
    private final MemoryTrouble memory;
    private final KeyEntries keyEntries = new KeyEntries();
    private final Catalogue catalogue = new Catalogue();
    private final Handlers handlers;
    private final @Nullable LedgerGossip ledgerGossip;

    /** What the command line and tests use of the started features. */
    record Handles(
            Operations operations,
            Services services,
            @Nullable DnsServer dns,
            @Nullable LedgerHost ledger) {}

    /** Adds the features' observers to those of an agent that has not started yet, so that they miss no event. */
    Features(Config config, HeapShares heap, Troubles troubles, Handlers handlers, List<Observer> observers) {
        this.feed = new Feed(new SecureRandom().nextLong(), config.api().watchHistory(), heap.historyBytes());
        this.isolation = new IsolationWatch(config.agent().join(), troubles, System::nanoTime);
        this.memory = new MemoryTrouble(heap, troubles);
        this.handlers = handlers;
        observers.addAll(List.of(feed, isolation, memory, keyEntries, catalogue, handlers));
        this.ledgerGossip = config.ledger().enabled() ? LedgerGossip.among(observers) : null;
    }

    /** Starts the features. If one fails, {@link #all} holds those that must be closed. */
    Handles start(
            Node node,
            Store store,
            Keyring keyring,
            ConfigSource source,
            String version,
            @Nullable AgentTelemetry signals)
            throws UnknownHostException, InterruptedException {
        Config config = node.config();
        Entries entries = new Entries(node);
        RequestKeys keys = new RequestKeys(node);
        Counts counts = new Counts(node, entries);
        Operations operations = Operations.of(node, keyring, source, keyEntries, Preflight::check);
        Services services = add(new Services(node, catalogue));
        DnsServer dns = config.dns().bind().isEmpty() ? null : add(new DnsServer(node, services));
        TagRule tags = new TagRule(services);
        add(new EntryRoutes(node, entries, keys));
        Watches watches = add(new Watches(node, feed, keys));
        add(new SwarmRoutes(node, counts, keys, services));
        add(DecisionRoutes.of(node, entries));
        LedgerHost ledger = ledgerGossip == null
                ? null
                : new LedgerHost(
                        node,
                        ledgerGossip,
                        operations.keys()::ring,
                        signals == null ? null : signals.ledger(config.telemetry()));
        add(new LedgerRoutes(node, ledger));
        add(EventRoutes.of(node, entries, counts, watches, tags));
        add(new ChoiceRoutes(node, tags));
        add(new ServiceRoutes(node, services, entries));
        add(new TagRoutes(services, entries));
        add(new OperationRoutes(node, operations, version));
        add(Feature.every(1, () -> isolation.look(node.config().agent().join())));
        add(Feature.every(1, () -> memory.look(node.view())));
        add(Feature.every(LOAD_REPORT_SECONDS, new LoadReport(node)::look));
        if (!config.security().authority().isEmpty()) {
            add(new OwnCredentials(node, store, signals == null ? _ -> {} : signals::passport));
            QuorumTrouble quorum = new QuorumTrouble(node.troubles());
            add(Feature.every(1, () -> quorum.look(node.view(), node.decisions().view(), System.currentTimeMillis())));
        }
        if (signals != null) {
            signals.serves(services, handlers, dns);
        }
        handlers.begin(node, tags.inbox(node));
        services.tick();
        return new Handles(operations, services, dns, ledger);
    }

    <F extends Feature> F add(F feature) {
        all.add(feature);
        return feature;
    }

    List<Feature> all() {
        return all;
    }

    List<Route> routes() {
        return all.stream().flatMap(feature -> feature.routes().stream()).toList();
    }
}
