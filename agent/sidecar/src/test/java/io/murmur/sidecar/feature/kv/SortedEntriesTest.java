package io.murmur.sidecar.feature.kv;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.crdt.part.ByteTree;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.Origin;
import io.murmur.protocol.state.Scope;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class SortedEntriesTest {
    @Test
    void scatteredDeletionsLeaveFewBlocks() {
        Hasher hasher = new Hasher();
        List<Entry> entries = new ArrayList<>();
        SortedEntries sorted = SortedEntries.NONE;
        for (int i = 0; i < 10_000; i++) {
            entries.add(Entry.put(new Origin(1, 1, Scope.SWARM), ("k" + i).getBytes(UTF_8), new byte[0], hasher));
            sorted = sorted.with(entries.getLast(), true);
        }
        Collections.shuffle(entries, new Random(1));
        while (entries.size() > 320) {
            sorted = sorted.with(entries.removeLast(), false);
        }
        entries.sort(SortedEntries.BY_KEY);
        assertEquals(entries, sorted.from(new byte[0]).toList());
        int blocks = ByteTree.values(sorted.blocks(), null, Integer.MAX_VALUE).size();
        assertTrue(blocks <= 11, blocks + " blocks");
    }
}
