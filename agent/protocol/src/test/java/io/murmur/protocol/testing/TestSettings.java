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
        return withGossip(settings, g.fanout(), tombstoneNanos, 0, g.convergenceSamples());
    }

    public static Settings withFanout(Settings settings, int fanout) {
        GossipSettings g = settings.gossip();
        return withGossip(settings, fanout, g.tombstoneNanos(), g.horizonNanos(), g.convergenceSamples());
    }

    public static Settings withoutConvergenceSamples(Settings settings) {
        GossipSettings g = settings.gossip();
        return withGossip(settings, g.fanout(), g.tombstoneNanos(), g.horizonNanos(), 0);
    }

    public static Settings withGossip(Settings settings, GossipSettings gossip) {
        return new Settings(
                gossip, settings.membership(), settings.limits(), settings.allowance(), settings.leaveNanos());
    }

    private static Settings withGossip(
            Settings settings, int fanout, long tombstoneNanos, long horizonNanos, int samples) {
        GossipSettings g = settings.gossip();
        return withGossip(
                settings,
                new GossipSettings(
                        fanout,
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
                        horizonNanos,
                        g.contentBytesMax(),
                        samples));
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
        MembershipSettings changed = new MembershipSettings(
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
                membersMax);
        return new Settings(settings.gossip(), changed, settings.limits(), settings.allowance(), settings.leaveNanos());
    }
}
