package io.murmur.protocol.wire;

import org.jspecify.annotations.Nullable;

/**
 * A full agent of 0.7 requests a response for each of the sixteen subtrees below a node. The request travels as Nodes
 * whose hashes match no subtree.
 */
public record SweepRequest(Message.Nodes nodes) {
    private static final long FIRST_HASH = 1;

    /** Returns null if the message is an ordinary comparison. */
    public static @Nullable SweepRequest of(Message.Nodes nodes) {
        return nodes.children().at(0) == FIRST_HASH ? new SweepRequest(nodes) : null;
    }
}
