package io.murmur.sidecar.host.publish;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.murmur.protocol.host.Event;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.Limits;
import io.murmur.protocol.state.Origin;
import io.murmur.protocol.state.OwnedName;
import io.murmur.protocol.state.Scope;
import io.murmur.protocol.state.State;
import io.murmur.protocol.state.Writer;
import io.murmur.sidecar.host.publish.PublishedIndex.Item;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class PublishedIndexTest {
    private static final Writer ADA = new Writer(1, 1);
    private static final Writer BEN = new Writer(2, 2);
    private static final String NAME = "murmur/test";

    private final List<String> changes = new ArrayList<>();
    private final PublishedIndex<String> index = new PublishedIndex<>(
            name -> name.endsWith("/test"),
            (_, entry) -> entry.valueLength() == 0 ? null : new String(entry.value(), UTF_8),
            (_, before, after) ->
                    changes.add((before == null ? "" : before.value()) + ">" + (after == null ? "" : after.value())));

    private static byte[] key(String name, Writer... writers) {
        return OwnedName.of(List.of(writers), name.getBytes(UTF_8)).key();
    }

    private static Entry put(Writer owner, long version, String value) {
        return put(new Origin(version, owner.id(), Scope.SWARM), key(NAME, owner), value);
    }

    private static Entry put(Origin origin, byte[] key, String value) {
        return Entry.put(origin, key, value.getBytes(UTF_8), new Hasher());
    }

    private static Entry tombstone(Writer owner, long version) {
        return Entry.tombstone(new Origin(version, owner.id(), Scope.SWARM), key(NAME, owner), new Hasher());
    }

    private static State state(Entry... entries) {
        return State.empty(Limits.DEFAULT).apply(List.of(entries));
    }

    private void receive(Entry entry) {
        index.event(new Event.EntryApplied(entry, entry.owner(), 1, 0, null, false));
    }

    private List<String> values() {
        return index.items().map(Item::value).sorted().toList();
    }

    @Test
    void keepsEachAgentsNewestValueAndReportsEveryChange() {
        index.restore(state(put(ADA, 1, "a1")));
        index.event(new Event.EntryWritten(put(BEN, 1, "b1")));
        receive(put(ADA, 3, "a3"));
        receive(put(ADA, 2, "a2"));
        receive(tombstone(BEN, 2));

        assertEquals(List.of("a3"), values());
        assertEquals(List.of(">a1", ">b1", "a1>a3", "b1>"), changes);
    }

    @Test
    void ignoresKeysThatApplicationsOrOtherAgentsCanWrite() {
        Origin ada = new Origin(1, ADA.id(), Scope.SWARM);
        receive(put(ada, NAME.getBytes(UTF_8), "unowned"));
        receive(put(ada, key(NAME, ADA, BEN), "shared"));
        receive(put(ada, key("app/test", ADA), "unreserved"));
        receive(put(ada, key("murmur/other", ADA), "not selected"));
        receive(put(new Origin(1, ADA.id(), Scope.AGENT), key(NAME, ADA), "local"));

        assertEquals(List.of(), values());
    }

    @Test
    void aMalformedValueRemovesThePreviousOne() {
        receive(put(ADA, 1, "a1"));
        receive(put(ADA, 2, ""));

        assertEquals(List.of(), values());
    }

    @Test
    void aRestoredStateUndoesNoNewerWriteOrDeletion() {
        receive(put(ADA, 2, "a2"));
        receive(tombstone(BEN, 2));
        index.restore(state(put(ADA, 1, "a1"), put(BEN, 1, "b1")));

        assertEquals(List.of("a2"), values());
    }

    @Test
    void aSweepRemovesVanishedEntriesButSparesThoseNewerThanTheView() {
        receive(put(ADA, 1, "a1"));
        index.viewPublished();
        receive(put(BEN, 1, "b1"));
        index.sweep(PublishedIndexTest::state);
        assertEquals(List.of("b1"), values());

        index.viewPublished();
        index.sweep(() -> state(put(BEN, 1, "b1")));
        assertEquals(List.of(">a1", ">b1", "a1>"), changes);
    }
}
