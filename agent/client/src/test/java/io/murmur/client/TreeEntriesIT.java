package io.murmur.client;

/** The tests of entries, in a tree of three groups. */
class TreeEntriesIT extends EntriesIT {
    TreeEntriesIT() throws Exception {}

    @Override
    LocalSwarm start() throws Exception {
        return LocalSwarm.tree(9);
    }
}
