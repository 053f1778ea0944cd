package io.murmur.hierarchical.query.rollup;

import io.murmur.hierarchical.tree.group.LocalGroup;
import io.murmur.hierarchical.tree.group.LocalGroups;
import io.murmur.hierarchical.tree.group.Roles;
import io.murmur.hierarchical.tree.group.TreeEvent;
import io.murmur.hierarchical.tree.model.Contact;
import io.murmur.protocol.host.AgentContext;
import io.murmur.protocol.host.Reply;
import io.murmur.protocol.roster.Member;
import io.murmur.protocol.roster.Status;
import io.murmur.protocol.wire.Bytes;
import io.murmur.protocol.wire.Message;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Decides where an agent's metrics go. The host {@linkplain #flush flushes} them whenever it would export them, and
 * all timeouts are numbers of flushes. An agent keeps each of its increments until it is exported, so the sum of all
 * exports is the swarm's total, across elections.
 */
public final class Rollup {
    /** The number of flushes without a report taken after which an agent exports for itself. It outlasts an election and the new leader's warm-up. */
    private static final int SILENCE_MAX = 6;

    /** The same without a leader. One such flush may fall into an election. */
    private static final int LEADERLESS_MAX = 1;

    /** The number of first exports that add nothing. A rate misses whatever the first sample of a series holds. */
    private static final int WARM_UP = 2;

    private final AgentContext local;
    private final LocalGroups groups;
    private final Backlog backlog = new Backlog();
    private final Receipts receipts;
    private final Outbox outbox;

    /** Null while no member reports to this agent. */
    private @Nullable Inbox inbox;

    private int silence;
    private int leaderless;

    /** The number of consecutive exports, up to one more than {@link #WARM_UP}. */
    private int exports;

    /** The export whose outcome the host has yet to report. */
    private @Nullable Export pending;

    /** Whether the last export failed. */
    private boolean failing;

    /** What failed exports have added to the host's totals. Those cannot fall, so later exports add that much less. */
    private final Map<String, Long> surplus = new TreeMap<>();

    private record Export(Backlog.Batch own, List<Inbox.Report> reports, Map<String, Long> counts) {}

    public Rollup(AgentContext local, LocalGroups groups) {
        this.local = local;
        this.groups = groups;
        this.receipts = new Receipts(local);
        this.outbox = new Outbox(local, backlog, receipts);
    }

    /**
     * Passes on this agent's figures and those of its members.
     *
     * @param own its increments since the previous flush, and its gauges
     * @param alone whether it must export for itself
     * @param last whether it is about to stop
     * @return what it must export and then {@linkplain #settle settle}, or null for nothing
     */
    public @Nullable Figures flush(long nowNanos, RollupLevel by, Figures own, boolean alone, boolean last) {
        settle(nowNanos, !failing);
        LocalGroup above = followed(by);
        Contact leader = above == null || !above.isLed() ? null : above.leader();
        receipts.flush();
        outbox.retry(leader);
        backlog.add(own.counts(), 1);

        boolean chosen = alone || exportsAt(by);
        boolean ignored = silence > SILENCE_MAX; // a trouble that ends must not interrupt such an agent's exports
        silence = exportsAt(by) || (alone && !ignored) ? 0 : Math.min(silence + 1, SILENCE_MAX + 1);
        leaderless = chosen || leader != null ? 0 : Math.min(leaderless + 1, LEADERLESS_MAX + 1);
        boolean tooLate = last && leader != null && exports < WARM_UP; // a rate would miss a first sample
        boolean exporting = !tooLate && (chosen || silence > SILENCE_MAX || leaderless > LEADERLESS_MAX);
        exports = exporting ? Math.min(exports + (failing ? 0 : 1), WARM_UP + 1) : 0;
        boolean passing = exporting ? exports > WARM_UP || last : leader != null;

        Backlog.Batch batch = passing ? backlog.take(last) : Backlog.Batch.empty();
        Figures all = new Figures();
        all.counts().putAll(batch.counts());
        all.addGauges(own);
        List<Inbox.Report> taken = List.of();
        if (inbox != null) {
            taken = inbox.flush(all, passing, this::isLiveFollower, this::refuse);
            inbox = inbox.isEmpty() ? null : inbox;
        }
        all.trimPeaks();

        if (exporting) {
            pending = new Export(batch, taken, new TreeMap<>(all.counts()));
            all.counts().replaceAll((series, count) -> Math.max(0, count - surplus.getOrDefault(series, 0L)));
            if (last) { // the agent can no longer send once it knows the outcome
                settle(nowNanos, !failing);
            }
            // Without a receipt, the agent would never learn that its leader takes metrics again.
            if (leader != null && !chosen) {
                outbox.send(leader, Backlog.Batch.empty(), new Figures(), List.of());
            }
            return last && failing ? null : all; // its totals hold counts that it has returned to their agents
        }
        if (leader != null) {
            long id = outbox.send(
                    leader, batch, all, taken.stream().map(Inbox.Report::from).toList());
            taken.forEach(report ->
                    receipts.send(new RollupMessage.Forwarded(report.id(), id, leader), List.of(report.from())));
        }
        return null;
    }

    /** Takes the outcome of the last export. Unless the receiver has accepted it, its counts return to their agents. */
    public void settle(long nowNanos, boolean accepted) {
        local.now(nowNanos);
        failing = !accepted;
        Export export = pending;
        pending = null;
        if (export == null) {
            return;
        }
        if (accepted) {
            export.reports.forEach(report -> judge(report, true));
            surplus.replaceAll((series, count) -> count - export.counts.getOrDefault(series, 0L));
            surplus.values().removeIf(count -> count <= 0);
            return;
        }
        backlog.add(export.own.counts(), export.own.intervals());
        export.reports.forEach(this::refuse);
        export.counts.forEach((series, count) -> {
            if (surplus.size() < Figures.SERIES_MAX || surplus.containsKey(series)) {
                surplus.merge(series, count, Math::max);
            }
        });
    }

    /** Returns counts to their member, or keeps them for one that has left. */
    private void refuse(Inbox.Report report) {
        Member sender = local.roster().find(report.sender());
        boolean kept = sender != null
                && sender.status() == Status.LEFT
                && report.isComplete()
                && backlog.hasRoom(report.counts());
        if (kept) {
            backlog.add(report.counts(), 0);
        } else if (failing) { // or all members would come to export for themselves, to the same receiver
            receipts.sendAfter(held(report.id()), new RollupMessage.Verdict(report.id(), false), report.from());
            return;
        }
        judge(report, kept);
    }

    private void judge(Inbox.Report report, boolean exported) {
        receipts.send(new RollupMessage.Verdict(report.id(), exported), List.of(report.from()));
    }

    /** Says that this agent has taken a report, as if it had forwarded it to itself. */
    private Message held(long report) {
        return new RollupMessage.Forwarded(
                        report, report, new Contact(local.id(), local.self().address()))
                .wrap();
    }

    private boolean isPending(long report) {
        return pending != null && pending.reports.stream().anyMatch(each -> each.id() == report);
    }

    /** Returns the lowest membership that this agent does not lead, unless that is above the exporting level. */
    private @Nullable LocalGroup followed(RollupLevel by) {
        for (int level = 0; level <= by.level; level++) {
            LocalGroup membership = groups.at(level);
            if (membership == null || !membership.leads()) {
                return membership;
            }
        }
        return null;
    }

    /** Returns whether this agent leads the exporting level, or the top of a lower tree. */
    private boolean exportsAt(RollupLevel by) {
        LocalGroup membership = groups.at(Math.min(by.level, groups.tree().top()));
        return membership != null && membership.leads() && followed(by) == null;
    }

    private boolean isLiveFollower(long agent) {
        Member member = local.roster().find(agent);
        return (member == null || member.status().live()) && new Roles(local, groups).isFollower(agent);
    }

    /** Handles a message of the rollup family. */
    public void receive(Bytes body, long from, Reply reply) {
        switch (RollupMessage.read(body)) {
            case null -> local.observe(new TreeEvent.Rejected(from, TreeEvent.Reason.MALFORMED));
            case RollupMessage.Counts counts -> {
                // a follower need not be live: one that leaves sends its last counts
                if (receipts.find(counts.report()) == null
                        && !isPending(counts.report())
                        && new Roles(local, groups).isFollower(from)) {
                    inbox = inbox == null ? new Inbox() : inbox;
                    inbox.receive(counts, from, reply.to());
                }
            }
            case RollupMessage.Gauges gauges -> {
                if (inbox != null && isLiveFollower(from)) {
                    inbox.receive(gauges, from);
                }
            }
            case RollupMessage.Inquiry(long report) -> {
                if (isPending(report)) {
                    reply.add(held(report));
                } else if (!outbox.isOpen(report) && (inbox == null || !inbox.holds(report))) {
                    reply.add(
                            Objects.requireNonNullElse(receipts.find(report), new RollupMessage.Verdict(report, false))
                                    .wrap());
                }
            }
            case RollupMessage.Receipt receipt -> silence = outbox.receive(receipt) ? 0 : silence;
        }
    }
}
