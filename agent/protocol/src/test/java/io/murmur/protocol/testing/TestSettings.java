package io.murmur.protocol.testing;

import io.murmur.protocol.agent.Settings;
import io.murmur.protocol.gossip.GossipSettings;
import io.murmur.protocol.membership.MembershipSettings;

/** Copies settings with one value changed. */
public final class TestSettings {

    private TestSettings() {}

    /** Returns a copy with another tombstone retention. */
    public static Settings withRetention(Settings settings, long tombstoneNanos) {
        GossipSettings g = settings.gossip();
        return settings.with(new GossipSettings(
                g.fanout(),
                g.intervalNanos(),
                g.newsIntervalNanos(),
                g.hotIntervalNanos(),
                g.quietRounds(),
                g.quietIntervalNanosMax(),
                g.uniformShare(),
                g.newsMax(),
                g.datagramsPerContact(),
                g.repairsPerInterval(),
                g.driftNanosMax(),
                tombstoneNanos,
                0,
                g.contentBytesMax(),
                g.convergenceSamples()));
    }

    /** Returns a copy that forgets dead members after another time. */
    public static Settings withForget(Settings settings, long forgetNanos) {
        return withMembership(
                settings,
                settings.membership().probeIntervalNanos(),
                forgetNanos,
                settings.membership().membersMax());
    }

    /** Returns a copy with another maximum roster size. */
    public static Settings withMembersMax(Settings settings, int membersMax) {
        return withMembership(
                settings,
                settings.membership().probeIntervalNanos(),
                settings.membership().forgetNanos(),
                membersMax);
    }

    /** Returns a copy that probes so seldom that silent peers are not suspected during a test. */
    public static Settings withoutProbes(Settings settings) {
        MembershipSettings m = settings.membership();
        return withMembership(settings, 100 * m.probeIntervalNanos(), m.forgetNanos(), m.membersMax());
    }

    private static Settings withMembership(
            Settings settings, long probeIntervalNanos, long forgetNanos, int membersMax) {
        MembershipSettings m = settings.membership();
        return settings.with(new MembershipSettings(
                probeIntervalNanos,
                m.probeTimeoutNanos(),
                m.indirectProbes(),
                m.suspicionScale(),
                m.suspicionFactorMax(),
                m.confirmations(),
                m.eagerProbes(),
                m.awarenessMax(),
                m.joinRetryNanos(),
                m.healIntervalNanos(),
                forgetNanos,
                membersMax));
    }
}
