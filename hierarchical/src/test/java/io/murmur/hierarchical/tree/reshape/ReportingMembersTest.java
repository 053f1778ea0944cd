package io.murmur.hierarchical.tree.reshape;

import static io.murmur.hierarchical.testing.Scene.contact;
import static io.murmur.hierarchical.testing.Scene.group;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.murmur.hierarchical.tree.group.ElectionStore;
import io.murmur.hierarchical.tree.group.HierarchySettings;
import io.murmur.hierarchical.tree.group.LocalGroups;
import io.murmur.hierarchical.tree.model.Contact;
import io.murmur.hierarchical.tree.model.Descriptor;
import io.murmur.hierarchical.tree.model.Directory;
import io.murmur.hierarchical.tree.model.KnownTree;
import io.murmur.hierarchical.tree.model.Summary;
import io.murmur.hierarchical.tree.report.Summaries;
import io.murmur.hierarchical.tree.reshape.MembersByLocation.Neighbour;
import io.murmur.protocol.host.ValueInterner;
import io.murmur.protocol.testing.TestContext;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** Which members a unit's leader includes in a split. Two of the three other groups report to agent 0. */
class ReportingMembersTest {
    private static final HierarchySettings SETTINGS = HierarchySettings.lan();
    private static final long UNIT = 50;
    private static final Summary SUMMARY = new Summary(80, 1, 0, 0, 0, 0, 1, false);

    private final TestContext bench = new TestContext(1, 1);
    private final List<Descriptor> listed = List.of(group(60, 0, 0), group(61, 0, 1), group(62, 0, 2), group(63, 0, 3));
    private final KnownTree tree =
            new KnownTree(List.of(listed.getFirst(), group(UNIT, 1, 0)), List.of(Directory.of(UNIT, 1, listed)));
    private final LocalGroups groups =
            new LocalGroups(bench.local, SETTINGS, ElectionStore.FORGETFUL, ValueInterner.NONE, tree);
    private final Summaries summaries = new Summaries(bench.local, groups, SETTINGS);
    private final MembersByLocation members = new MembersByLocation(bench.local, groups, summaries);

    ReportingMembersTest() {
        report(61);
        report(62);
    }

    private void report(long group) {
        summaries.reports(1).report(group, SUMMARY, bench.local.nowNanos());
    }

    private static Set<Contact> contacts(List<Neighbour> contactsOf) {
        return contactsOf.stream().map(Neighbour::contact).collect(Collectors.toSet());
    }

    @Test
    void aSplitIncludesGroupsThatReport() {
        assertEquals(Set.of(contact(0), contact(1), contact(2)), contacts(members.reporting(1)));
        assertEquals(3, summaries.countReporting(1));
    }

    @Test
    void aSplitExcludesGroupsThatStoppedReporting() {
        bench.pass(SETTINGS.formation().reportNanos());
        report(62);
        bench.pass(SETTINGS.formation().reportNanos() + 1);
        assertEquals(Set.of(contact(0), contact(2)), contacts(members.reporting(1)));
    }

    /** A merge order also goes to members that have not reported. */
    @Test
    void aMergeIncludesAllListedGroups() {
        assertEquals(4, members.all(1).size());
    }
}
