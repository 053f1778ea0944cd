package io.murmur.sidecar.feature.bridge;

import io.murmur.hierarchical.query.facts.EntryFields;
import io.murmur.hierarchical.query.facts.FactNames;
import io.murmur.hierarchical.query.facts.Facts;
import io.murmur.protocol.host.Event;
import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.roster.Member;
import io.murmur.protocol.roster.Roster;
import io.murmur.protocol.roster.Status;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.OwnedName;
import io.murmur.protocol.state.Scope;
import io.murmur.protocol.wire.Bytes;
import io.murmur.sidecar.feature.bridge.Liveness.Renewal;
import io.murmur.sidecar.feature.bridge.Liveness.Report;
import io.murmur.sidecar.host.node.Node;
import io.murmur.sidecar.host.node.Observer;
import io.murmur.sidecar.host.node.View;
import io.murmur.sidecar.host.publish.PublishedIndex;
import io.murmur.sidecar.host.publish.PublishedIndex.Item;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Runs {@link Liveness} for the agents that have swarm-scoped services. Must observe the agent from its start. Thread-safe. */
public final class RemoteAgents implements Observer {
    /** The name of an agent's report of dead members. */
    static final String REPORT = OwnedName.RESERVED + "absent";
    /** The reason with which an agent marks its services as unhealthy when it stops. */
    static final String LEFT = "the agent has left";

    private final Liveness liveness = new Liveness();
    private final PublishedIndex<Report> reports =
            new PublishedIndex<>(REPORT::equals, RemoteAgents::decode, this::onReport);

    private long seconds;
    private Facts scanned = Facts.NONE;
    /** The swarm-scoped services among those facts. */
    private List<Entry> services = List.of();
    /** The entries that counted at the last tick. */
    private Set<Hash> alive = Set.of();

    void start(Node node) {
        reports.restore(node.view().state());
    }

    @Override
    public void event(Event event) {
        reports.event(event);
        if (event instanceof Event.MemberChanged(Member member, var before)
                && member.status() == Status.LEFT
                && (before == Status.SUSPECT || before == Status.DEAD)) {
            synchronized (this) {
                liveness.onDismissed(member.id());
            }
        }
    }

    @Override
    public void viewPublished() {
        reports.viewPublished();
    }

    private synchronized void onReport(long author, @Nullable Item<Report> before, @Nullable Item<Report> after) {
        liveness.onReport(author, after == null ? null : after.value());
    }

    /** Returns whether the agent behind a swarm-scoped service is alive. */
    synchronized boolean isAlive(View view, Entry service) {
        if (view.ends().expiresWithOwner(service)) { // a flat agent, which sends no heartbeats
            return view.isVisible(service);
        }
        return view.isVisible(service)
                && liveness.isAlive(service.owner(), service.version())
                && !liveness.isOutdated(service.owner(), service.version(), view.lastVersion())
                && !hasLeft(service);
    }

    private static boolean hasLeft(Entry service) {
        return new String(service.value(), StandardCharsets.UTF_8).contains("\"reason\":\"" + LEFT + '"');
    }

    /** Times out silent agents, and returns whether any verdict has changed. Runs once a second. */
    boolean tick(Node node, Facts facts) {
        reports.sweep(() -> node.view().state()); // takes this lock under its own, so it runs outside
        return tick(node.view(), facts);
    }

    /** Ticks serve as seconds, so neither a wrong clock nor a pause of this agent times out the others. */
    @SuppressWarnings("ReferenceEquality") // facts are immutable
    private synchronized boolean tick(View view, Facts facts) {
        if (facts != scanned) {
            scanned = facts;
            services = facts.members().stream()
                    .flatMap(member -> member.entries().stream())
                    .filter(entry -> entry.scope() == Scope.SWARM && isService(entry))
                    .toList();
        }
        liveness.tick(++seconds, services.stream().collect(Collectors.toMap(Entry::owner, Entry::version, Math::max)));
        Set<Hash> before = alive;
        alive = services.stream()
                .filter(service -> isAlive(view, service))
                .map(Entry::key)
                .collect(Collectors.toSet());
        return !alive.equals(before);
    }

    static boolean isService(Entry fact) {
        return String.valueOf(FactNames.of(fact)).startsWith(FactNames.SERVICE);
    }

    /** Returns which of its copies an agent must write again. */
    synchronized Renewal renewal(long self) {
        return liveness.renewal(self, seconds);
    }

    /** Returns the value of an agent's report of dead members, or null if it has none to report. */
    synchronized @Nullable Bytes report(long self, boolean leader, Roster roster) {
        Map<String, String> fields = new TreeMap<>();
        liveness.report(self, leader, agent -> status(roster, agent)).stream()
                .limit(Liveness.REPORTED_MAX)
                .forEach(id -> fields.put(HexFormat.of().toHexDigits(id), "dead"));
        return fields.isEmpty() ? null : new EntryFields(fields, Map.of()).encode();
    }

    /** A member that has left may be alive in another group, unless another agent has taken its name and address. */
    private static Status status(Roster roster, long agent) {
        Member member = roster.find(agent);
        if (member == null) {
            return Status.LEFT;
        }
        boolean replaced = member.status() == Status.LEFT
                && roster.any(other -> other.status().live()
                        && other.name().equals(member.name())
                        && other.address().equals(member.address()));
        return replaced ? Status.DEAD : member.status();
    }

    private static @Nullable Report decode(String name, Entry entry) {
        EntryFields fields = EntryFields.read(entry.value());
        if (fields == null) {
            return null;
        }
        Set<Long> dead = fields.values().keySet().stream()
                .filter(id -> id.matches("[0-9a-f]{16}"))
                .limit(Liveness.REPORTED_MAX)
                .map(HexFormat::fromHexDigitsToLong)
                .collect(Collectors.toUnmodifiableSet());
        return new Report(entry.version(), dead);
    }
}
