package io.murmur.sidecar.service;

import io.murmur.hierarchical.facts.EntryFields;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.OwnedName;
import io.murmur.protocol.wire.Bytes;
import io.murmur.sidecar.node.Leadership;
import io.murmur.sidecar.node.Node;
import io.murmur.sidecar.node.View;
import io.murmur.sidecar.publish.Liveness;
import io.murmur.sidecar.publish.Liveness.Report;
import io.murmur.sidecar.publish.PublishedIndex;
import io.murmur.sidecar.publish.PublishedIndex.Item;
import io.murmur.sidecar.publish.Publisher;
import java.util.HexFormat;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Runs {@link Liveness} for the agents of a tree that have services: feeds it their entries, and publishes what it requires. Thread-safe. */
final class RemoteAgents {
    private static final String REPORT = OwnedName.RESERVED + "absent";

    private final Liveness liveness = new Liveness();
    private final PublishedIndex<Report> reports =
            new PublishedIndex<>(REPORT::equals, RemoteAgents::decode, this::onReport);
    private final Runnable onChange;

    RemoteAgents(Runnable onChange) {
        this.onChange = onChange;
    }

    PublishedIndex<Report> reports() {
        return reports;
    }

    synchronized boolean isAlive(Instance instance) {
        return liveness.isAlive(instance.owner(), instance.version());
    }

    private synchronized void onReport(long author, @Nullable Item<Report> before, @Nullable Item<Report> after) {
        liveness.onReport(author, after == null ? null : after.value());
        onChange.run();
    }

    /** Times out silent agents, and publishes this agent's heartbeat and its report of dead members. */
    synchronized void tick(long nowSeconds, Map<Long, Long> versions, Node node, Publisher publisher) {
        if (liveness.tick(nowSeconds, versions)) {
            onChange.run();
        }
        long self = node.self().id();
        switch (liveness.renewal(self, nowSeconds)) {
            case ALL -> publisher.renew(OwnedName.RESERVED, Integer.MAX_VALUE);
            case ONE -> publisher.renew(Catalogue.SERVICE, 1);
            case NONE -> {}
        }
        View view = node.view();
        Leadership leadership = view.leadership();
        boolean leader = leadership != null && leadership.acts(node.nowNanos());
        Set<Long> dead = liveness.report(self, leader, agent -> Liveness.status(view.roster(), agent));
        var _ = dead.isEmpty()
                ? publisher.withdraw(REPORT)
                : publisher.publish(REPORT, encode(dead), OwnLifetime.ofMetadata(node.config()));
    }

    private static Bytes encode(Set<Long> dead) {
        Map<String, String> fields = new TreeMap<>();
        dead.stream()
                .limit(Liveness.REPORTED_MAX)
                .forEach(id -> fields.put(HexFormat.of().toHexDigits(id), "dead"));
        return new EntryFields(fields, Map.of()).encode();
    }

    private static @Nullable Report decode(String name, Entry entry) {
        EntryFields facts = EntryFields.read(entry.value());
        if (facts == null) {
            return null;
        }
        Set<Long> dead = facts.values().keySet().stream()
                .filter(id -> id.matches("[0-9a-f]{16}"))
                .limit(Liveness.REPORTED_MAX)
                .map(HexFormat::fromHexDigitsToLong)
                .collect(Collectors.toUnmodifiableSet());
        return new Report(entry.version(), dead);
    }
}
