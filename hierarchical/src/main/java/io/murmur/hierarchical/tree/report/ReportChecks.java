package io.murmur.hierarchical.tree.report;

import io.murmur.hierarchical.tree.group.LeaderChecks;
import io.murmur.hierarchical.tree.group.LocalGroup;
import io.murmur.hierarchical.tree.group.LocalGroups;
import io.murmur.hierarchical.tree.group.TreeEvent;
import io.murmur.hierarchical.tree.model.Contact;
import io.murmur.hierarchical.tree.model.Descriptor;
import io.murmur.hierarchical.tree.model.Directory;
import io.murmur.hierarchical.tree.wire.TreeMessage;
import io.murmur.protocol.host.AgentContext;
import java.util.List;

/**
 * Checks the reports that a unit's leader receives, if senders are proven. An agent reports for one group at a time,
 * and for a listed group only as its listed leader or as a successor that the group's nodes confirm.
 */
record ReportChecks(AgentContext local, LocalGroups groups, Summaries summaries) {
    /** Returns whether the sender may report for a group. If not, a confirmation may be on its way. */
    boolean accepts(TreeMessage.Report report, Descriptor group, long from) {
        Directory directory = groups.tree().directory(report.level());
        if (!local.host().provesSenders() || directory == null) {
            return true;
        }
        Descriptor listed = directory.find(group.group());
        if (listed != null && listed.numberOf(from) == 0) {
            return true;
        }
        if (reportsForAnother(directory, report, from)) {
            local.observe(new TreeEvent.Rejected(from, TreeEvent.Reason.DOES_NOT_ADD_UP));
            return false;
        }
        return listed == null
                || listed.nodes().isEmpty()
                || succeeds(new LeaderChecks.Claim(from, group, report), listed);
    }

    private boolean reportsForAnother(Directory directory, TreeMessage.Report report, long from) {
        for (int i = 0; i < directory.size(); i++) {
            Descriptor other = directory.at(i);
            if (other.numberOf(from) == 0
                    && other.group() != report.replaced()
                    && summaries.isReporting(report.level(), other.group())) {
                return true;
            }
        }
        return false;
    }

    /**
     * Returns whether a claimant is confirmed as the group's new leader. That takes a majority of the listed nodes, not
     * counting the former leader, which may have failed.
     */
    private boolean succeeds(LeaderChecks.Claim claim, Descriptor listed) {
        List<Contact> known = witnesses(listed);
        int majority = (known.size() - 1) / 2 + 1;
        LeaderChecks checks = groups.leaderChecks();
        if (checks.isOverdue(claim.claimant())) {
            return checks.count(claim, known) >= majority || outnumbers(claim, listed);
        }
        // Start the check of the listed leader now too. If all nodes have left, both checks then time out together,
        // before the group is unlisted for not reporting.
        checks.confirms(rival(listed), known, known.size() / 2 + 1);
        return checks.confirms(claim, known, majority);
    }

    private static LeaderChecks.Claim rival(Descriptor listed) {
        return new LeaderChecks.Claim(listed.nodes().getFirst().id(), listed, null);
    }

    /**
     * Returns whether more nodes confirm the claimant than the listed leader. A new group is listed without a check, so
     * the listed leader may be a liar that reported under the group's id first.
     */
    private boolean outnumbers(LeaderChecks.Claim claim, Descriptor listed) {
        List<Contact> known = witnesses(listed);
        LeaderChecks checks = groups.leaderChecks();
        LeaderChecks.Claim rival = rival(listed);
        return !checks.confirms(rival, known, known.size() / 2 + 1)
                && checks.confirms(claim, witnesses(claim.group()), checks.count(rival, known) + 1)
                && checks.isOverdue(rival.claimant());
    }

    private static List<Contact> witnesses(Descriptor group) {
        return group.nodes().stream().limit(LeaderChecks.WITNESSES_MAX).toList();
    }

    /**
     * Returns the group that a report removes from the directory, or 0. If senders are proven, that group must be the
     * sender's own or have stopped reporting, so that no member can unlist another's group.
     */
    long replaced(TreeMessage.Report report, long from) {
        Directory directory = groups.tree().directory(report.level());
        Descriptor listed = directory == null ? null : directory.find(report.replaced());
        LocalGroup own = groups.at(report.level() - 1);
        boolean active = (own != null && own.group() == report.replaced())
                || summaries.isReporting(report.level(), report.replaced());
        boolean refused = local.host().provesSenders() && listed != null && listed.numberOf(from) != 0 && active;
        return refused ? 0 : report.replaced();
    }
}
