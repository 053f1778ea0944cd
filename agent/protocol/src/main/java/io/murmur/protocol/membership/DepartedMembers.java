package io.murmur.protocol.membership;

import static io.murmur.protocol.state.Millis.NANOS_PER_MILLI;

import io.murmur.protocol.host.AwaitedMembers;
import io.murmur.protocol.host.Event;
import io.murmur.protocol.host.MutableContext;
import io.murmur.protocol.roster.Member;
import io.murmur.protocol.roster.Roster;
import io.murmur.protocol.roster.Status;
import io.murmur.protocol.wire.Message;
import io.murmur.protocol.wire.Message.Update;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongPredicate;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Tracks members that died or left, until they are forgotten. A dead member may only be partitioned, and may have
 * entries that no other agent has, so tombstones are not collected while one is remembered. New members must wait for
 * it too, so every ping carries some of the dead, round-robin. Nobody waits for an ephemeral member.
 *
 * <p>A claim about a dead member carries the time of death, so that all members forget it at the same time.
 */
final class DepartedMembers {
    /** The maximum number of dead members per ping. */
    static final int PIGGYBACKED_MAX = 8;

    /** The roster retains as many members that left as live ones, and at least this many. */
    private static final int LEFT_RETAINED = 128;

    /** For this long after a member has left, older claims about it may be in flight. */
    private static final long RECENT_MILLIS = 60_000;

    /** The same for a surplus ephemeral member. Many of them end in a minute. */
    private static final long EPHEMERAL_MILLIS_MIN = 20_000;

    /** The time in which a group's leader corrects a follower that names a member which has only moved. */
    private static final long CORRECTION_NANOS = 3_000_000_000L;

    private final MutableContext local;
    private final List<Gone> all = new ArrayList<>(1);
    private int next;
    private long inheritedNanos = Long.MIN_VALUE / 2;

    /**
     * Invariant: a step of the wall clock neither shortens nor prolongs an absence.
     *
     * @param sinceMillis in input time, and never in the future
     * @param graceful whether it left without having been dead
     */
    private record Gone(long id, long sinceMillis, boolean died, boolean graceful) {}

    DepartedMembers(MutableContext local) {
        this.local = local;
    }

    /** Returns whether a claim reports a lasting member's death, recent enough to be remembered. */
    static boolean isRecentDeath(Update update, long nowMillis, MembershipSettings settings) {
        return update.member().isAbsent()
                && Math.abs(nowMillis - update.deathMillis()) < settings.forgetNanos() / NANOS_PER_MILLI;
    }

    /**
     * Records a claim that was just applied.
     *
     * @param sinceMillis the time of death for a dead member, otherwise now
     */
    void onClaim(Member member, long sinceMillis) {
        boolean wasLive = !all.removeIf(gone -> gone.id == member.id());
        if (!member.status().live()) {
            boolean died = member.status() == Status.DEAD;
            assert sinceMillis <= local.wallMillis() : "a departure in the future";
            all.add(new Gone(member.id(), sinceMillis - wallAheadMillis(), died, wasLive && !died));
        }
    }

    /**
     * Piggybacks the next dead members, up to a limit.
     *
     * @param sink appends a claim, and returns false if it does not fit
     */
    void piggyback(int limit, Predicate<Message> sink) {
        int appended = 0;
        for (int i = 0; i < all.size() && appended < limit && local.roster().dead() > 0; i++) {
            next = next >= all.size() ? 0 : next;
            Gone gone = all.get(next);
            Member dead = dead(gone);
            if (dead != null && !sink.test(Update.diedAt(departedMillis(gone), dead))) {
                return;
            }
            appended += dead == null ? 0 : 1;
            next++;
        }
    }

    void onInherited() {
        inheritedNanos = local.nowNanos();
    }

    /**
     * Returns whether the leader may yet disprove an inherited death. If followers passed it on before, it could keep
     * ahead of the corrections for minutes.
     */
    boolean hasJustInherited() {
        return local.nowNanos() - inheritedNanos < CORRECTION_NANOS;
    }

    /** Returns the dead members, excluding those that left. */
    List<Departure> dead() {
        List<Departure> dead = new ArrayList<>();
        for (Gone gone : all) {
            Member member = dead(gone);
            if (member != null) {
                dead.add(new Departure(member, departedMillis(gone)));
            }
        }
        return dead;
    }

    long deathMillis(long member) {
        return all.stream()
                .filter(gone -> gone.id == member && gone.died)
                .mapToLong(this::departedMillis)
                .findAny()
                .orElse(local.wallMillis());
    }

    /** Returns whether a member has left so recently that it may still be handing over. */
    boolean mayBeLeaving(Member member) {
        long sinceMillis = local.wallMillis() - RECENT_MILLIS;
        return member.status() == Status.LEFT
                && all.stream().anyMatch(gone -> gone.id == member.id() && departedMillis(gone) > sinceMillis);
    }

    /** Returns the members that have just left by themselves. */
    List<Member> justLeft() {
        return all.stream()
                .filter(gone ->
                        gone.graceful && departedMillis(gone) > local.wallMillis() - AwaitedMembers.TOGETHER_MILLIS)
                .flatMap(gone -> Stream.ofNullable(local.roster().find(gone.id)))
                .toList();
    }

    /** Returns the ephemeral members that ended last, latest first. Only those with matching ids are looked up. */
    Stream<Member> lastEphemeral(LongPredicate ids) {
        return all.reversed().stream()
                .filter(gone -> ids.test(gone.id))
                .flatMap(gone -> Stream.ofNullable(local.roster().find(gone.id)))
                .filter(Member::ephemeral);
    }

    private long departedMillis(Gone gone) {
        return gone.sinceMillis + wallAheadMillis();
    }

    private long wallAheadMillis() {
        return (local.wallNanos() - local.nowNanos()) / NANOS_PER_MILLI;
    }

    private @Nullable Member dead(Gone gone) {
        Member member = local.roster().find(gone.id);
        return member != null && member.isAbsent() ? member : null;
    }

    /**
     * Removes members that departed more than {@code forgetNanos} ago, or a minute ago if they are ephemeral, and the
     * oldest if too many have left.
     */
    void forget(long forgetNanos) {
        long before = local.wallMillis() - forgetNanos / NANOS_PER_MILLI;
        all.removeIf(gone -> {
            Member known = local.roster().find(gone.id);
            long ageMillis = local.wallMillis() - departedMillis(gone);
            boolean old = departedMillis(gone) <= before || (known != null && isExpendable(known, ageMillis));
            if (old) {
                local.forget(gone.id);
                local.observe(new Event.MemberForgotten(gone.id, known == null ? "" : known.name()));
            }
            return old;
        });
    }

    private boolean isExpendable(Member member, long ageMillis) {
        Roster roster = local.roster();
        boolean surplus = roster.size() - roster.live() - roster.dead() > Math.max(LEFT_RETAINED, roster.live());
        return member.ephemeral()
                ? ageMillis >= (surplus ? EPHEMERAL_MILLIS_MIN : RECENT_MILLIS)
                : surplus && member.isGone() && ageMillis >= RECENT_MILLIS;
    }
}
