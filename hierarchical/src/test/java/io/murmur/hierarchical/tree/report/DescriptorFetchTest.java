package io.murmur.hierarchical.tree.report;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.murmur.hierarchical.tree.group.ElectionStore;
import io.murmur.hierarchical.tree.group.HierarchySettings;
import io.murmur.hierarchical.tree.group.LocalGroups;
import io.murmur.hierarchical.tree.group.TreeEvent;
import io.murmur.hierarchical.tree.model.Contact;
import io.murmur.hierarchical.tree.model.Descriptor;
import io.murmur.hierarchical.tree.model.Directory;
import io.murmur.hierarchical.tree.model.KnownTree;
import io.murmur.hierarchical.tree.wire.TreeMessage;
import io.murmur.protocol.host.Reply;
import io.murmur.protocol.host.ValueInterner;
import io.murmur.protocol.state.Scope;
import io.murmur.protocol.testing.Swarm;
import io.murmur.protocol.testing.TestContext;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;

/** Which descriptors an agent accepts. Agent 0 has received the unit's index from member 1. */
class DescriptorFetchTest {
    private static final long UNIT = 50;
    private static final long OUTSIDER = Swarm.member(9).id();
    private static final Descriptor HELD = group(60, 1);
    private static final Descriptor LISTED = group(61, 2, 3);

    private final TestContext bench = new TestContext(1, 3);
    private final LocalGroups groups = new LocalGroups(
            bench.local,
            HierarchySettings.lan(),
            ElectionStore.FORGETFUL,
            ValueInterner.NONE,
            KnownTree.NONE.with(Directory.of(UNIT, 1, List.of(HELD))));
    private final DirectorySync sync = new DirectorySync(bench.local, groups, HierarchySettings.lan());

    DescriptorFetchTest() {
        TreeMessage.Index index = new TreeMessage.Index(1, UNIT, List.of(HELD.fingerprint(), LISTED.fingerprint()));
        sync.onIndex(index, Swarm.member(1).id(), new Reply().reset(bench.local, Swarm.address(1), Scope.GROUP));
        bench.host.takeEvents();
    }

    /** The second descriptor that the group's leader wrote. */
    private static Descriptor group(long id, int... nodes) {
        List<Contact> contacts = Arrays.stream(nodes)
                .mapToObj(index -> new Contact(Swarm.member(index).id(), Swarm.address(index)))
                .toList();
        return new Descriptor(id, 0, 4, 2, contacts);
    }

    private void listed(long from, Descriptor... groups) {
        sync.onListing(new TreeMessage.Listing(1, UNIT, List.of(groups)), from);
    }

    private Directory directory() {
        return Objects.requireNonNull(groups.tree().directory(1));
    }

    private void assertRejects(Descriptor... groups) {
        Directory before = directory();
        listed(OUTSIDER, groups);
        assertEquals(
                List.of(new TreeEvent.Rejected(OUTSIDER, TreeEvent.Reason.NOT_THE_LEADER)), bench.host.takeEvents());
        assertEquals(before.digest(), directory().digest());
        assertNull(directory().find(LISTED.group()));
    }

    @Test
    void acceptsIndexedDescriptorsFromAnySender() {
        listed(OUTSIDER, LISTED);
        assertEquals(LISTED, directory().find(LISTED.group()));
        assertEquals(List.of(), bench.host.takeEvents());
    }

    @Test
    void rejectsAlteredDescriptorsWithTheIndexedVersion() {
        assertRejects(group(61, 9, 3));
        assertRejects(group(61, 3, 2));
        assertRejects(group(61));
    }

    @Test
    void rejectsAListingWithAnyUnindexedDescriptor() {
        assertRejects(LISTED, group(62, 9));
    }
}
