package io.murmur.sidecar.feature.bridge;

import io.murmur.hierarchical.query.facts.EntryFields;
import io.murmur.hierarchical.query.facts.FactNames;
import io.murmur.hierarchical.query.facts.MemberFacts;
import io.murmur.protocol.expiry.Lifetime;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.OwnedName;
import io.murmur.protocol.state.Scope;
import io.murmur.protocol.wire.Bytes;
import io.murmur.sidecar.api.Feature;
import io.murmur.sidecar.feature.service.Catalogue;
import io.murmur.sidecar.feature.service.OwnLifetime;
import io.murmur.sidecar.host.node.Leadership;
import io.murmur.sidecar.host.node.Node;
import io.murmur.sidecar.host.node.View;
import io.murmur.sidecar.host.publish.Publisher;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * Mirrors this agent's facts to scope {@code swarm} while the swarm has flat agents, with the heartbeats and reports
 * that they expect, and withdraws the copies afterwards. For an agent of a tree. Thread-safe.
 */
public final class SwarmCopies implements Feature {
    /** Long, because each renewal reaches all agents. A dead agent's tags do no harm. */
    private static final Lifetime WEEK = new Lifetime(Duration.ofDays(7).toMillis(), false);

    /** An agent that starts with copies keeps them for this long, until the evidence of flat agents has reached it. */
    private static final int STARTUP_TICKS = 10;

    private final Node node;
    private final Catalogue catalogue;
    private final RemoteAgents remote;
    private final Publisher publisher;

    private int startupTicks;
    /** False until the first tick, by which all features have restored their facts, and again once the agent leaves. */
    private boolean mirrors;

    private boolean leaving;
    private MemberFacts mirrored = MemberFacts.NONE;
    private Set<String> copied = Set.of();

    public SwarmCopies(Node node, Catalogue catalogue, RemoteAgents remote) {
        this.node = node;
        this.catalogue = catalogue;
        this.remote = remote;
        this.publisher = new Publisher(node);
        boolean hasCopies = own().entries().stream().anyMatch(entry -> entry.scope() == Scope.SWARM);
        this.startupTicks = hasCopies ? STARTUP_TICKS : 0;
        remote.start(node);
        catalogue.remoteLiveness(remote::isAlive);
        catalogue.addListener(this::onChange);
    }

    private MemberFacts own() {
        return catalogue.facts().get(node.self().id());
    }

    private boolean isNeeded() {
        return startupTicks > 0 || node.view().flatAgents() != null;
    }

    @SuppressWarnings("ReferenceEquality") // facts are immutable
    private synchronized void onChange() {
        if (mirrors && isNeeded() && own() != mirrored) {
            mirror();
        }
    }

    @Override
    public void tick() {
        if (remote.tick(node, catalogue.facts())) {
            catalogue.markChanged();
        }
        publish();
    }

    private synchronized void publish() {
        if (leaving) {
            return;
        }
        mirrors = true;
        mirror();
        switch (remote.renewal(node.self().id())) {
            case ALL -> publisher.renew(OwnedName.RESERVED, Integer.MAX_VALUE);
            case ONE -> publisher.renew(FactNames.SERVICE, 1);
            case NONE -> {}
        }
        report();
        startupTicks = Math.max(0, startupTicks - 1);
    }

    private void mirror() {
        mirrored = own();
        Set<String> obsolete = new HashSet<>(copied);
        Set<String> wanted = new HashSet<>();
        for (Entry fact : mirrored.entries()) {
            String name = Objects.requireNonNull(FactNames.of(fact));
            if (fact.scope() == Scope.SWARM) {
                obsolete.add(name);
            } else if (isNeeded() && !name.equals(FactNames.READINGS)) { // flat agents have no use for them
                wanted.add(name);
                var _ = publisher.publish(name, Bytes.of(fact.value()), lifetime(fact));
            }
        }
        obsolete.removeAll(wanted);
        obsolete.forEach(name -> {
            var _ = publisher.withdraw(name);
        });
        copied = wanted;
    }

    private Lifetime lifetime(Entry fact) {
        return RemoteAgents.isService(fact) ? OwnLifetime.ofEvent(node.config()) : WEEK;
    }

    private void report() {
        View view = node.view();
        Leadership leadership = view.leadership();
        boolean leader = leadership != null && leadership.holdsLease(node.nowNanos());
        Bytes dead = isNeeded() ? remote.report(node.self().id(), leader, view.roster()) : null;
        var _ = dead == null
                ? publisher.withdraw(RemoteAgents.REPORT)
                : publisher.publish(RemoteAgents.REPORT, dead, WEEK);
    }

    /**
     * Only the agent's own group sees it leave, so it marks its services for the others. Deleting them would lose the
     * registrations if it restarts as a flat agent. Waits up to a second for the writes.
     */
    @Override
    public void leave() {
        CompletableFuture.allOf(markAsLeft().toArray(new CompletableFuture<?>[0]))
                .orTimeout(1, TimeUnit.SECONDS)
                .exceptionally(failed -> null)
                .join();
    }

    private synchronized List<CompletableFuture<?>> markAsLeft() {
        leaving = true;
        mirrors = false;
        List<CompletableFuture<?>> writes = new ArrayList<>();
        for (Entry copy : own().entries()) {
            EntryFields fields =
                    copy.scope() == Scope.SWARM && RemoteAgents.isService(copy) ? EntryFields.read(copy.value()) : null;
            if (fields != null && fields.value("healthy").equals("true")) {
                Map<String, String> values = new HashMap<>(fields.values());
                values.putAll(Map.of("healthy", "false", "reason", RemoteAgents.LEFT));
                Bytes marked = new EntryFields(values, fields.tags()).encode();
                writes.add(publisher.publish(Objects.requireNonNull(FactNames.of(copy)), marked, lifetime(copy)));
            }
        }
        return writes;
    }
}
