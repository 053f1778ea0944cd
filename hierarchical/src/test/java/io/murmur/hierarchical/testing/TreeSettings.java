package io.murmur.hierarchical.testing;

import io.murmur.hierarchical.tree.group.FormationSettings;
import io.murmur.hierarchical.tree.group.HierarchySettings;
import io.murmur.hierarchical.tree.spread.SpreadSettings;

/** Variants of the defaults for a local network. */
public final class TreeSettings {
    private TreeSettings() {}

    public static HierarchySettings of(FormationSettings formation) {
        HierarchySettings lan = HierarchySettings.lan();
        return new HierarchySettings(lan.spread(), lan.election(), formation, lan.priority(), lan.intervalNanos());
    }

    public static HierarchySettings withGroups(int max, int min) {
        return withGroups(FormationSettings.lan(), max, min);
    }

    public static HierarchySettings withGroups(FormationSettings f, int max, int min) {
        return of(new FormationSettings(
                max,
                min,
                f.reportNanos(),
                f.vanishedNanos(),
                f.orphanNanos(),
                f.nearNanos(),
                f.forgetNanos(),
                f.tellings(),
                f.relays()));
    }

    public static SpreadSettings withSendLimits(long bandwidth, int payloadsMax, int datagramsMax) {
        SpreadSettings s = SpreadSettings.lan();
        return new SpreadSettings(
                payloadsMax,
                datagramsMax,
                s.copies(),
                s.starters(),
                s.resendNanos(),
                s.attemptsMax(),
                s.announcements(),
                s.announcementNanos(),
                s.waitingMax(),
                s.announcedMax(),
                s.directMax(),
                bandwidth);
    }
}
