package io.murmur.config;

import io.murmur.hierarchical.tree.election.ElectionSettings;
import io.murmur.hierarchical.tree.group.FormationSettings;
import io.murmur.hierarchical.tree.group.HierarchySettings;
import io.murmur.hierarchical.tree.spread.SpreadSettings;
import io.murmur.hierarchical.tree.wire.ElectionMessage;
import io.murmur.hierarchical.tree.wire.Ids;

/**
 * The {@code tree} section. See {@link FormationSettings}, {@link ElectionSettings} and {@link SpreadSettings} for the
 * meaning of each setting. Kernel settings that are not exposed here keep their LAN defaults.
 *
 * @param priority this agent's priority in elections; all other settings should be the same on all agents
 */
public record TreeConfig(
        int groupMax,
        int groupMin,
        ConfigDuration report,
        ConfigDuration vanished,
        ConfigDuration orphan,
        ConfigDuration near,
        ConfigDuration forget,
        int priority,
        ConfigDuration heartbeat,
        ConfigDuration lease,
        double clockDrift,
        ConfigDuration candidacy,
        int handOverMargin,
        ConfigDuration handOverAfter,
        Size bandwidth,
        int payloadsMax,
        int datagramsMax,
        int copies,
        ConfigDuration resend)
        implements Config.Section {
    static final TreeConfig DEFAULT = of(HierarchySettings.lan());

    /** Validates each setting here, so that errors name it. The kernel validates how they relate. */
    public TreeConfig {
        Check.that(groupMax >= 4 && groupMax <= Ids.MAX, "groupMax must be 4 to " + Ids.MAX);
        Check.that(groupMin >= 0 && groupMin <= groupMax / 2, "groupMin must be 0 to half of groupMax");
        Check.that(
                report.nanos() >= 1_000_000 && vanished.nanos() >= report.nanos() && orphan.nanos() >= report.nanos(),
                "report must be at least 1ms, and vanished and orphan at least as long as report");
        Check.that(forget.nanos() >= vanished.nanos(), "forget must not be below vanished");
        Check.that(
                priority >= 0 && priority <= ElectionMessage.PRIORITY_MAX,
                "priority must be 0 to " + ElectionMessage.PRIORITY_MAX);
        Check.that(copies >= 1 && copies <= 16, "copies must be 1 to 16");
        Check.that(
                bandwidth.bytes() >= SpreadSettings.BANDWIDTH_MIN,
                "bandwidth must be at least " + new Size(SpreadSettings.BANDWIDTH_MIN));
        Check.that(payloadsMax >= 0, "payloadsMax must not be negative");
        Check.that(datagramsMax == 0 || datagramsMax >= payloadsMax, "datagramsMax must be at least payloadsMax, or 0");
        Check.that(resend.nanos() >= 1_000_000, "resend must be at least 1ms");
        election(heartbeat, lease, clockDrift, candidacy, handOverMargin, handOverAfter);
    }

    private static TreeConfig of(HierarchySettings s) {
        return new TreeConfig(
                s.formation().groupMax(),
                s.formation().groupMin(),
                new ConfigDuration(s.formation().reportNanos()),
                new ConfigDuration(s.formation().vanishedNanos()),
                new ConfigDuration(s.formation().orphanNanos()),
                new ConfigDuration(s.formation().nearNanos()),
                new ConfigDuration(s.formation().forgetNanos()),
                s.priority(),
                new ConfigDuration(s.election().heartbeatNanos()),
                new ConfigDuration(s.election().leaseNanos()),
                s.election().clockDrift(),
                new ConfigDuration(s.election().candidacyNanos()),
                s.election().handOverMargin(),
                new ConfigDuration(s.election().handOverAfterNanos()),
                new Size(s.spread().bandwidth()),
                s.spread().payloadsMax(),
                s.spread().datagramsMax(),
                s.spread().copies(),
                new ConfigDuration(s.spread().resendNanos()));
    }

    /** Returns the kernel's settings for the given gossip interval. */
    HierarchySettings settings(ConfigDuration interval) {
        FormationSettings formation = FormationSettings.lan();
        return new HierarchySettings(
                spread(),
                election(heartbeat, lease, clockDrift, candidacy, handOverMargin, handOverAfter),
                new FormationSettings(
                        groupMax,
                        groupMin,
                        report.nanos(),
                        vanished.nanos(),
                        orphan.nanos(),
                        near.nanos(),
                        forget.nanos(),
                        formation.tellings(),
                        formation.relays()),
                priority,
                interval.nanos());
    }

    private SpreadSettings spread() {
        SpreadSettings lan = SpreadSettings.lan();
        return new SpreadSettings(
                payloadsMax,
                datagramsMax,
                copies,
                lan.starters(),
                resend.nanos(),
                lan.attemptsMax(),
                lan.announcements(),
                lan.announcementNanos(),
                lan.waitingMax(),
                lan.announcedMax(),
                lan.directMax(),
                bandwidth.bytes());
    }

    private static ElectionSettings election(
            ConfigDuration heartbeat,
            ConfigDuration lease,
            double clockDrift,
            ConfigDuration candidacy,
            int margin,
            ConfigDuration handOverAfter) {
        ElectionSettings lan = ElectionSettings.lan();
        return new ElectionSettings(
                heartbeat.nanos(),
                lease.nanos(),
                clockDrift,
                candidacy.nanos(),
                lan.stepNanos(),
                lan.spreadNanos(),
                margin,
                handOverAfter.nanos(),
                lan.directMax(),
                lan.collectNanos());
    }
}
