package io.murmur.client;

import org.junit.jupiter.api.Tag;

/** The tests of entries, in a tree of three groups. */
@Tag("slow")
class TreeEntriesIT extends EntriesIT {
    TreeEntriesIT() throws Exception {}

    @Override
    LocalSwarm start() throws Exception {
        return LocalSwarm.tree(9);
    }
}
