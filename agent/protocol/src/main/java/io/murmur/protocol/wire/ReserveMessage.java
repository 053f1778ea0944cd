package io.murmur.protocol.wire;

import io.murmur.protocol.merkle.Hash;

/** The messages that compare two agents' reserved entries. They travel as a Fetch and a Chunk of {@link #CONTENT}. */
public sealed interface ReserveMessage {
    Hash CONTENT = Hash.of(0, 0, 0, 2);

    /** A digest takes the place of a Fetch's offset, and must be in its range. */
    int DIGEST_BITS = 25;

    /** Requests the list of the receiver's reserved entries, unless their digest equals the sender's. */
    record Request(int digest) implements ReserveMessage {
        public static Request of(Message.Fetch fetch) {
            return new Request(fetch.offset());
        }
    }

    /** A part of that list. Each row has an entry's key, version and owner. */
    record Listing(Bytes rows) implements ReserveMessage {
        public static Listing of(Message.Chunk chunk) {
            return new Listing(chunk.part());
        }
    }

    default Message wrap() {
        return switch (this) {
            case Request(int digest) -> new Message.Fetch(CONTENT, digest);
            case Listing(Bytes rows) -> new Message.Chunk(CONTENT, rows.length(), 0, rows);
        };
    }
}
