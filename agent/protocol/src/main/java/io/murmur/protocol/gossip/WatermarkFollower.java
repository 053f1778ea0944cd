package io.murmur.protocol.gossip;

import io.murmur.protocol.host.AgentContext;
import io.murmur.protocol.host.Refusal;
import io.murmur.protocol.host.Reply;
import io.murmur.protocol.host.Timer;
import io.murmur.protocol.roster.Roster;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.Scope;
import io.murmur.protocol.state.State;
import io.murmur.protocol.state.Version;
import io.murmur.protocol.wire.Bytes;
import io.murmur.protocol.wire.DatagramReader;
import io.murmur.protocol.wire.Message;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Follows a higher watermark as far as a {@link WatermarkPoll} confirms it. A peer's watermark is only a hint that starts
 * a poll. Polls back off while they fail, which bounds the traffic that a false hint causes.
 */
final class WatermarkFollower {
    /** The wait for the first poll, in gossip intervals. A restarted agent learns its roster in the meantime. */
    private static final int DELAY_INTERVALS = 5;

    /** A poll fails after this many gossip intervals without progress. */
    private static final int TIMEOUT_INTERVALS = 20;

    /** The longest poll in gossip intervals, since liars can feign progress. */
    private static final int POLL_INTERVALS_MAX = 1_500;

    /** The number of failures after which the wait stops doubling. */
    private static final int DOUBLINGS_MAX = 6;

    /** An entry that is this much older than an outage was replicated before it, although detection takes time. */
    private static final long DETECTION_MILLIS = 30_000;

    /** Served checksums are reused this long for each entry, so that requests cannot keep the agent scanning. */
    private static final long REUSE_NANOS = 1_000;

    private final Gossip gossip;
    private final AgentContext local;
    private @Nullable WatermarkPoll poll;
    /** Null unless the running poll has found entries that a quorum lacks. */
    private @Nullable Rescue rescue;

    /** The time up to which the agent shared its state, as of the start of the poll. */
    private long sharedMillis;

    /** The oldest rescued entry that the agent has applied lately, and when that stops counting. */
    private long rescuedMillis;

    private long rescuedUntilNanos = Long.MIN_VALUE;

    private boolean scheduled;
    private long hint;
    private long hinter;
    private int steps;
    private int idleSteps;

    /** The number of failed polls since the local watermark became {@link #failedAt}. */
    private int failures;

    private long failedAt;

    private @Nullable Checksums served;
    private long servedUntilNanos;

    WatermarkFollower(Gossip gossip) {
        this.gossip = gossip;
        this.local = gossip.local();
    }

    /** Handles a peer's watermark that is above the local one. */
    void onHint(long watermark, long peer) {
        if (watermark >= hint || !scheduled) {
            hint = watermark;
            hinter = peer;
        }
        if (!scheduled) {
            failures = failedAt == local.state().watermark() ? failures : 0;
            schedule(DELAY_INTERVALS << Math.min(failures, DOUBLINGS_MAX));
        }
    }

    private void schedule(int intervals) {
        scheduled = true;
        local.schedule(intervals * gossip.settings().intervalNanos(), Timer.token(Timer.WATERMARK, 0));
    }

    /** Returns whether a peer has shown a higher watermark that the first two polls have yet to judge. */
    boolean isBehind() {
        long own = local.state().watermark();
        return hint > own && (failedAt != own || failures < 2);
    }

    /** Returns the running poll, or null. */
    @Nullable
    WatermarkPoll poll() {
        return poll == null || poll.isObsolete() ? null : poll;
    }

    /** Returns the entries that the poll has removed from the state, or null. */
    @Nullable
    State setAside() {
        return rescue == null ? null : rescue.entries();
    }

    /** Notes an entry that was applied below the watermark. Agents with a higher one have yet to accept it. */
    void onRescued(Entry entry) {
        long millis = Version.millis(entry.version());
        rescuedMillis = local.nowNanos() < rescuedUntilNanos ? Math.min(rescuedMillis, millis) : millis;
        rescuedUntilNanos =
                local.nowNanos() + gossip.forgetNanos() + gossip.settings().tombstoneNanos();
    }

    /** Responds to another agent's poll. */
    void serveChecksums(Reply reply) {
        State state = local.state();
        if (served == null || local.nowNanos() >= servedUntilNanos) {
            served = new Checksums(state, state.watermark());
            servedUntilNanos = local.nowNanos() + REUSE_NANOS * state.size();
        }
        Bytes bytes = served.encode(reply.reach());
        reply.add(new Message.Chunk(Checksums.CONTENT, bytes.length(), 0, bytes));
    }

    /** Handles the timer: starts, continues or ends a poll. */
    void fire() {
        scheduled = false;
        WatermarkPoll running = poll();
        if (running == null) {
            end();
            gossip.retention().collect(); // most hints come from peers that were merely first to collect
            if (hint <= local.state().watermark()) {
                return;
            }
            running = start();
        }
        if (++idleSteps > TIMEOUT_INTERVALS && running.isMatchedByOne()) {
            // witnesses with different watermarks can differ for ever, so that no state matches a quorum
            local.state(local.state().adopt(running.confirmed()));
            end();
        } else if (idleSteps > TIMEOUT_INTERVALS || ++steps > POLL_INTERVALS_MAX) {
            fail(running);
        } else {
            running.step(gossip.repair());
            schedule(1);
        }
    }

    private WatermarkPoll start() {
        steps = 0;
        idleSteps = 0;
        sharedMillis = sharedMillis();
        WatermarkPoll started = new WatermarkPoll(local, witnesses());
        poll = started;
        return started;
    }

    /** An agent that is in sync shares its state only with those that it reaches, and those that they reach. */
    private long sharedMillis() {
        if (gossip.sync().isReturning()) {
            return gossip.sync().sharedMillis();
        }

        long millis = Math.min(gossip.sync().sharedMillis(), gossip.retention().outageMillis() - marginMillis());
        return local.nowNanos() < rescuedUntilNanos ? Math.min(millis, rescuedMillis) : millis;
    }

    private long marginMillis() {
        return Math.min(DETECTION_MILLIS, gossip.retention().millis() / 2);
    }

    /**
     * Returns since when the agent would have seen the deletion of anything that it wrote. If the witnesses have one of its
     * writes, they had the earlier ones too.
     */
    private long watchedMillis(WatermarkPoll ended) {
        if (gossip.sync().isReturning()) {
            return Long.MAX_VALUE;
        }
        long[] since = {
            gossip.retention().longOutageUpTo(Version.millis(ended.confirmed()) + marginMillis()) - marginMillis()
        };
        if (local.state().watermark() >= ended.confirmed()) {
            local.state().forEach(Scope.SWARM, entry -> {
                if (entry.owner() == local.id() && entry.version() <= ended.confirmed()) {
                    since[0] = Math.max(since[0], Version.millis(entry.version()) + 1);
                }
            });
        }
        return since[0];
    }

    /** If the group does not confirm a watermark, all of it may be behind, so every other poll goes to other groups. */
    private Witnesses witnesses() {
        Roster flat = local.flatRoster();
        if (flat != null && gossip.extension().followsWatermarkOf(0)) {
            return Witnesses.ofMembers(local, flat, Scope.SWARM);
        }
        if (failures % 2 == 1 && hint <= gossip.retention().followable()) {
            Witnesses outsiders = Witnesses.ofOutsiders(gossip.extension().links());
            if (!outsiders.peers().isEmpty()) {
                return outsiders.upTo(gossip.retention().followable());
            }
        }
        Witnesses members = Witnesses.ofMembers(local, local.roster(), Scope.GROUP);
        long unconditional = gossip.retention().unconditional();
        return members.peers().size() < members.quorum() && hint <= unconditional
                ? members.withoutDead().upTo(unconditional)
                : members;
    }

    /** Ends the poll, if there is one, and puts back what its witnesses never had. */
    private void end() {
        WatermarkPoll ended = poll;
        Rescue pending = rescue;
        poll = null;
        rescue = null;
        if (ended != null && pending != null) {
            pending.finish(sharedMillis, ended.continuedMillis(sharedMillis), watchedMillis(ended));
        }
    }

    private void fail(WatermarkPoll failed) {
        end();
        failedAt = local.state().watermark();
        failures++;
        if (failed.confirmed() == Version.NEVER && failures > 1) {
            local.refuse(hinter, Refusal.WATERMARK);
        }
        if (failed.confirmed() == Version.NEVER && failures > DOUBLINGS_MAX) {
            gossip.retention().raise(hint); // otherwise an honest minority would stay ahead for ever
        } else {
            gossip.retention().collect(); // a series of polls must not block collection
        }
    }

    /** Handles the response to a digest, and adopts a watermark if possible. Returns false unless a poll sent it. */
    boolean onResponse(int exchange, long watermark, DatagramReader header, Reply reply) {
        WatermarkPoll running = poll();
        if (running == null || !running.onResponse(exchange, watermark, header, reply)) {
            return false;
        }
        long unopposed = running.matchedByAll()
                .filter(gossip.retention()::isHarmless)
                .max()
                .orElse(Version.NEVER);
        local.state(local.state().adopt(Math.max(running.matchedByQuorum(), unopposed)));
        if (running.isObsolete()) {
            end();
        }
        return true;
    }

    /** Handles entries that a peer lacks, and that its watermark covers. */
    void onLacking(List<Entry> entries, DatagramReader header, Reply reply) {
        WatermarkPoll running = poll();
        if (running == null) {
            return;
        }
        List<Entry> lacked = new ArrayList<>();
        if (running.onLacking(entries, header, reply, lacked::add)) {
            idleSteps = 0;
        }
        if (!lacked.isEmpty()) {
            rescue = rescue == null ? new Rescue(gossip) : rescue;
            rescue.setAside(lacked, running.confirmed());
        }
    }
}
