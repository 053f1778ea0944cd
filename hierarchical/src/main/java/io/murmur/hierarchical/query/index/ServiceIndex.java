package io.murmur.hierarchical.query.index;

import io.murmur.hierarchical.query.facts.Facts;
import io.murmur.hierarchical.query.gather.GatherContext;
import io.murmur.hierarchical.query.gather.question.GroupState;
import io.murmur.hierarchical.query.gather.question.InstanceRow;
import io.murmur.hierarchical.tree.group.RequestServed;
import io.murmur.hierarchical.tree.group.TreeEvent;
import io.murmur.hierarchical.tree.model.Contact;
import io.murmur.hierarchical.tree.model.KnownTree;
import io.murmur.hierarchical.tree.wire.RequestTrace;
import io.murmur.protocol.host.Timer;
import io.murmur.protocol.host.TimerKinds;
import io.murmur.protocol.host.WorkSpan;
import io.murmur.protocol.roster.Address;
import io.murmur.protocol.roster.Roster;
import io.murmur.protocol.wire.Bytes;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * An agent's part in the service index: its own lookups, and the subscriptions that it serves as a leader. A first
 * answer is passed on at once. Later changes wait for a refresh, of which there is at most one per interval.
 */
public final class ServiceIndex {
    /** The maximum number of services that one agent looks up at a time. */
    public static final int LOOKUPS_MAX = 256;

    /** The maximum number of services, and the size of their lists, beyond which a leader accepts no other. */
    static final int SERVICES_MAX = 4_096;

    private static final long BYTES_MAX = 64L << 20;

    private final IndexContext context;
    private final Names names;
    private final Map<String, Resolver> resolvers = new LinkedHashMap<>(2);
    private final Map<String, OwnLookup> lookups = new LinkedHashMap<>(2);
    private long bytes;

    /** The inputs of the last refresh that no message announces. */
    private @Nullable Position position;

    private boolean changed;
    private long refreshedNanos;
    private long dueNanos = Long.MAX_VALUE;

    private record Position(
            Roster roster,
            Facts facts,
            KnownTree tree,
            int led,
            @Nullable Contact leader) {
        @SuppressWarnings("ReferenceEquality") // rosters, facts and trees are immutable
        boolean isCurrent(IndexContext context) {
            return roster == context.local().roster()
                    && facts == context.agent().facts().current(context.local().state())
                    && tree == context.tree()
                    && led == context.led()
                    && Objects.equals(leader, context.leader());
        }
    }

    /** The size of an agent's state. */
    public record Usage(int lookups, int services, int subscribers, long bytes) {
        public static final Usage NONE = new Usage(0, 0, 0, 0);
    }

    public ServiceIndex(GatherContext agent) {
        this.context = new IndexContext(agent);
        this.names = new Names(context);
        this.refreshedNanos = context.nowNanos();
    }

    /** Returns whether a text can be looked up. No service has any other name. */
    public static boolean isName(String service) {
        return !service.isEmpty()
                && service.length() <= InstanceRow.LABEL_BYTES_MAX
                && service.chars().allMatch(at -> at == '-' || (at >= '0' && at <= '9') || (at >= 'a' && at <= 'z'));
    }

    /**
     * Starts a lookup, or extends it. {@link IndexEvent.Answered} is emitted for the first answer and for each change,
     * until {@link IndexEvent.Expired}.
     *
     * @throws IllegalArgumentException if the service is no {@link #isName name}
     */
    public void lookup(String service, long keepNanos) {
        if (!isName(service)) {
            throw new IllegalArgumentException("a service's name is a DNS label in lower case");
        }
        if (!lookups.containsKey(service) && lookups.size() >= LOOKUPS_MAX) {
            evictLookup();
        }
        OwnLookup lookup = lookups.computeIfAbsent(service, this::startLookup);
        lookup.extend(context.nowNanos() + keepNanos);
        if (!lookup.isAnswered()) {
            refresh(
                    service,
                    resolvers.computeIfAbsent(
                            service,
                            _ -> new Resolver(
                                    context, names, service, context.local().id())));
        }
    }

    private OwnLookup startLookup(String service) {
        WorkSpan span = context.local().tracer().start(context.local().id(), context.nowNanos(), service.hashCode());
        context.trace(span, RequestTrace.SPANS_MAX);
        return new OwnLookup(service, context.nowNanos(), span);
    }

    /** Unknown names go first, so that a stream of them cannot displace the services in use. */
    private void evictLookup() {
        OwnLookup victim = Collections.min(
                lookups.values(),
                Comparator.comparing((OwnLookup lookup) -> lookup.isAnswered() && !lookup.isEmpty())
                        .thenComparingLong(OwnLookup::expiryNanos));
        lookups.remove(victim.service());
        resolvers.computeIfPresent(victim.service(), (_, resolver) -> resolver.subscribers() > 0 ? resolver : null);
        context.local().observe(new IndexEvent.Expired(victim.service(), true));
    }

    /** Handles a message of the index family. */
    public void receive(Bytes body, long from, Address address, @Nullable RequestTrace trace) {
        switch (IndexCodec.read(body)) {
            case null -> context.local().observe(new TreeEvent.Rejected(from, TreeEvent.Reason.MALFORMED));
            case IndexMessage.Subscribe request -> {
                if (context.publishes(request.topic())) {
                    if (trace != null && !context.isTraced()) {
                        context.trace(
                                RequestServed.report(context.local(), RequestServed.Kind.LOOKUP, from, trace),
                                trace.spans());
                    }
                    onSubscribe(request, from, address);
                }
            }
            case IndexMessage message when message.topic().kind() == Topic.Kind.NAMES -> onNames(message, from);
            case IndexMessage message -> onInstances(message, from);
        }
    }

    private void onSubscribe(IndexMessage.Subscribe request, long from, Address address) {
        Topic topic = request.topic();
        if (!context.maySubscribe(topic, from)) {
            context.local().observe(new TreeEvent.Rejected(from, TreeEvent.Reason.STRANGER));
            return;
        }
        Resolver resolver = topic.kind() == Topic.Kind.NAMES ? null : admit(topic, from);
        if (resolver == null && topic.kind() != Topic.Kind.NAMES) {
            context.local().observe(new IndexEvent.Refused(from));
            return;
        }
        Publication publication =
                resolver == null ? names.at(topic.level()).publication() : resolver.publication(topic);
        boolean first = publication.subscribers() == 0;
        publication.subscribe(request, from, address);
        if (first && resolver == null) {
            names.refresh();
        } else if (first && resolver != null) {
            refresh(topic.service(), resolver);
        }
        publication.respond(request, from);
    }

    /** Returns a service's resolver, or null if there is no room for it. A service without instances makes room. */
    private @Nullable Resolver admit(Topic topic, long from) {
        String service = topic.service();
        if (resolvers.containsKey(service) || !isWithinShare(topic, from)) {
            return resolvers.get(service);
        }
        if (resolvers.size() >= SERVICES_MAX) {
            resolvers.entrySet().stream()
                    .filter(each -> each.getValue().isEmpty() && !lookups.containsKey(each.getKey()))
                    .map(Map.Entry::getKey)
                    .findFirst()
                    .ifPresent(resolvers::remove);
        }
        return resolvers.size() >= SERVICES_MAX || bytes >= BYTES_MAX
                ? null
                : resolvers.computeIfAbsent(service, _ -> new Resolver(context, names, service, from));
    }

    /**
     * A member may add a quarter of the services, and the leader of a child, which stands for many, three quarters. One
     * subscriber thus cannot take the room of all others.
     */
    private boolean isWithinShare(Topic topic, long from) {
        int max = topic.level() == 0 ? SERVICES_MAX / 4 : SERVICES_MAX / 4 * 3;
        return topic.kind() != Topic.Kind.NEAREST
                || resolvers.size() < max
                || resolvers.values().stream()
                                .filter(each -> each.initiator() == from)
                                .count()
                        < max;
    }

    private void onNames(IndexMessage message, long from) {
        if (names.receive(message, from)) {
            changed = true;
            if (names.mayBecomeReady()) {
                refresh();
            }
        }
    }

    private void onInstances(IndexMessage message, long from) {
        String service = message.topic().service();
        Resolver resolver = resolvers.get(service);
        if (resolver != null && resolver.receive(message, from)) {
            OwnLookup lookup = lookups.get(service);
            if (resolver.isAwaited() || (lookup != null && !lookup.isAnswered())) {
                refresh(service, resolver);
            } else {
                changed = true;
            }
        }
    }

    /** Handles the timer. One that an earlier timer has replaced does nothing. */
    public void fire() {
        if (context.nowNanos() >= dueNanos) {
            dueNanos = Long.MAX_VALUE;
            refresh();
        }
    }

    private void refresh() {
        long now = context.nowNanos();
        changed = false;
        refreshedNanos = now;
        GroupState group = context.agent().group();
        position = new Position(group.roster(), group.facts(), context.tree(), context.led(), context.leader());
        for (OwnLookup lookup : List.copyOf(lookups.values())) {
            if (now >= lookup.expiryNanos() && lookup.isAnswered()) {
                lookups.remove(lookup.service());
                context.local().observe(new IndexEvent.Expired(lookup.service(), false));
            }
        }
        names.expire();
        names.refresh();
        resolvers.forEach(this::refresh);
        resolvers
                .entrySet()
                .removeIf(each -> each.getValue().subscribers() == 0 && !lookups.containsKey(each.getKey()));
        bytes = resolvers.values().stream().mapToLong(Resolver::bytes).sum();
    }

    private void refresh(String service, Resolver resolver) {
        OwnLookup lookup = lookups.get(service);
        bytes -= resolver.bytes();
        resolver.refresh(lookup != null);
        bytes += resolver.bytes();
        if (lookup != null) {
            lookup.answer(resolver.result(), context.local());
        }
    }

    /** Sends the queued messages, and schedules the next refresh. No reply may be open. */
    public void advance() {
        changed |= context.flush() || position == null || !position.isCurrent(context);
        long next = refreshedNanos + (changed ? context.intervalNanos() : context.reportsNanos(1));
        if (next < dueNanos && !isIdle()) {
            dueNanos = next;
            context.local().schedule(Math.max(0, next - context.nowNanos()), Timer.token(TimerKinds.INDEX, 0));
        }
    }

    /** Returns whether nothing is looked up or served, so that the agent can discard this object. */
    public boolean isIdle() {
        return resolvers.isEmpty() && names.isEmpty();
    }

    public Usage usage() {
        return new Usage(
                lookups.size(),
                resolvers.size(),
                resolvers.values().stream().mapToInt(Resolver::subscribers).sum(),
                bytes);
    }
}
