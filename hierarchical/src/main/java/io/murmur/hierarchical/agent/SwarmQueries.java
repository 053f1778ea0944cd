package io.murmur.hierarchical.agent;

import io.murmur.hierarchical.query.aggregate.publish.TotalPublisher;
import io.murmur.hierarchical.query.facts.FactIndex;
import io.murmur.hierarchical.query.gather.Gather;
import io.murmur.hierarchical.query.gather.GatherContext;
import io.murmur.hierarchical.query.gather.question.GatherQuery;
import io.murmur.hierarchical.query.index.ServiceIndex;
import io.murmur.hierarchical.tree.group.HierarchySettings;
import io.murmur.hierarchical.tree.group.LocalGroups;
import io.murmur.hierarchical.tree.wire.RequestTrace;
import io.murmur.protocol.host.AgentContext;
import io.murmur.protocol.host.Reply;
import io.murmur.protocol.host.Timer;
import io.murmur.protocol.host.TimerKinds;
import io.murmur.protocol.wire.Bytes;
import io.murmur.protocol.wire.Family;
import org.jspecify.annotations.Nullable;

/** The components that ask other groups: gathers, the service index and published aggregates. Each exists only while it has work. */
final class SwarmQueries {
    private final GatherContext context;
    private @Nullable Gather gather;
    private @Nullable ServiceIndex index;
    private @Nullable TotalPublisher totals;
    private @Nullable StrayMembers strays;

    SwarmQueries(
            AgentContext local, HierarchySettings settings, LocalGroups groups, FactIndex facts, TreeProtocol tree) {
        this.context = new GatherContext(local, settings, groups, facts, tree.summaries(), tree.directories());
    }

    void gather(long nowNanos, long number, GatherQuery<?> query, long withinNanos) {
        context.local().now(nowNanos);
        gather().start(number, query, withinNanos);
        gather().advance();
        context.local().schedule(0, Timer.token(TimerKinds.GATHER, 0)); // an input ends by running the queued claims
    }

    void lookup(long nowNanos, String service, long keepNanos) {
        context.local().now(nowNanos);
        index().lookup(service, keepNanos);
        index().advance();
    }

    /** Runs once per report interval. */
    void tick(boolean leadsSwarm) {
        if (!leadsSwarm) {
            totals = null;
            return;
        }
        if (totals == null) {
            totals = new TotalPublisher(context.local());
        }
        totals.tick(this::gather);
    }

    void findStrays() {
        if (strays == null) {
            strays = new StrayMembers(context.local(), gather());
        }
    }

    ServiceIndex.Usage usage() {
        return index == null ? ServiceIndex.Usage.NONE : index.usage();
    }

    void receive(Bytes body, long from, @Nullable RequestTrace trace, Reply reply) {
        if (body.first() == Family.GATHER) {
            gather().receive(body, from, trace, reply);
        } else {
            index().receive(body, from, reply.to(), trace);
        }
    }

    void fire(int kind) {
        if (kind == TimerKinds.GATHER) {
            gather().fire();
        } else if (index != null) {
            index.fire();
        }
    }

    /** Sends what is due. Returns whether any work remains. */
    boolean afterInput() {
        if (gather != null) {
            gather.advance();
            gather = gather.isIdle() ? null : gather;
        }
        if (index != null) {
            index.advance();
            index = index.isIdle() ? null : index;
        }
        if (strays != null && strays.finish()) {
            strays = null;
        }
        return gather != null || index != null || totals != null;
    }

    Gather gather() {
        if (gather == null) {
            gather = new Gather(context);
        }
        return gather;
    }

    private ServiceIndex index() {
        if (index == null) {
            index = new ServiceIndex(context);
        }
        return index;
    }
}
