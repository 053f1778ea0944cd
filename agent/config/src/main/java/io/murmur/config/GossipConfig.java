package io.murmur.config;

import io.murmur.protocol.gossip.GossipSettings;

/** The {@code gossip} section. See {@link GossipSettings} for the meaning of each setting. */
public record GossipConfig(
        int fanout,
        ConfigDuration interval,
        ConfigDuration newsInterval,
        ConfigDuration hotInterval,
        int quietRounds,
        ConfigDuration quietIntervalMax,
        double uniformShare,
        int newsMax,
        int datagramsPerContact,
        int repairsPerInterval,
        ConfigDuration driftMax,
        AutoDuration tombstone,
        Size contentMax,
        int convergenceSamples)
        implements Config.Section {
    static final GossipConfig DEFAULT = of(GossipSettings.lan());

    public GossipConfig {
        Check.that(
                fanout >= 0 && fanout <= GossipSettings.FANOUT_MAX, "fanout must be 0 to " + GossipSettings.FANOUT_MAX);
        Check.that(uniformShare >= 0 && uniformShare <= 1, "uniformShare must be 0 to 1");
        Check.that(
                Math.min(interval.nanos(), hotInterval.nanos()) >= 1_000_000,
                "interval and hotInterval must be at least 1ms");
        Check.that(
                newsMax >= 1 && datagramsPerContact >= 1 && repairsPerInterval >= 1,
                "newsMax, datagramsPerContact and repairsPerInterval must be at least 1");
        Check.that(
                quietRounds >= 0 && convergenceSamples >= 0, "quietRounds and convergenceSamples cannot be negative");
    }

    private static GossipConfig of(GossipSettings s) {
        return new GossipConfig(
                s.fanout(),
                new ConfigDuration(s.intervalNanos()),
                new ConfigDuration(s.newsIntervalNanos()),
                new ConfigDuration(s.hotIntervalNanos()),
                s.quietRounds(),
                new ConfigDuration(s.quietIntervalNanosMax()),
                s.uniformShare(),
                s.newsMax(),
                s.datagramsPerContact(),
                s.repairsPerInterval(),
                new ConfigDuration(s.driftNanosMax()),
                AutoDuration.AUTO,
                new Size(s.contentBytesMax()),
                s.convergenceSamples());
    }

    GossipSettings settings(long horizonNanos) {
        return new GossipSettings(
                fanout,
                interval.nanos(),
                newsInterval.nanos(),
                hotInterval.nanos(),
                quietRounds,
                quietIntervalMax.nanos(),
                uniformShare,
                newsMax,
                datagramsPerContact,
                repairsPerInterval,
                driftMax.nanos(),
                tombstone.nanosOr(GossipSettings.lan().tombstoneNanos()),
                horizonNanos,
                contentMax.bytes(),
                convergenceSamples);
    }
}
