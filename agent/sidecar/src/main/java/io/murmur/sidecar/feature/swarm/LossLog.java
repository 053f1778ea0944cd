package io.murmur.sidecar.feature.swarm;

import io.murmur.hierarchical.tree.model.MissingGroup;
import io.murmur.sidecar.api.http.Encodings;
import java.lang.System.Logger.Level;
import java.util.ArrayList;
import java.util.List;

/** Derives a log line for each loss and return of a group that the trouble's first and last lines do not cover. */
final class LossLog {
    static final String LOST = "group {0} is lost too";
    static final String RESOLVED = "group {0} is no longer lost";

    private List<Long> known = List.of();

    record Line(Level level, String template, String group) {}

    /** Returns the lines for the changes since the last call. */
    List<Line> update(List<MissingGroup> lost) {
        List<Long> before = known;
        List<Long> now = lost.stream().map(MissingGroup::group).toList();
        known = now;
        List<Line> lines = new ArrayList<>();
        if (before.size() + now.size() <= 1) {
            return lines; // the trouble is raised or cleared for this one group
        }
        before.stream()
                .filter(group -> !now.contains(group))
                .forEach(group -> lines.add(new Line(Level.INFO, RESOLVED, Encodings.hex(group))));
        now.stream()
                .filter(group -> !before.contains(group))
                .skip(before.isEmpty() ? TreeTroubles.NAMED_MAX : 0)
                .forEach(group -> lines.add(new Line(Level.WARNING, LOST, Encodings.hex(group))));
        return lines;
    }
}
