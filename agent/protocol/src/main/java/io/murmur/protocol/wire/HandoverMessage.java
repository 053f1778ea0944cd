package io.murmur.protocol.wire;

import io.murmur.protocol.merkle.Trie;
import io.murmur.protocol.state.Entry;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The messages of {@link Family#HANDOVER}, and their codec. A response echoes its request's number. */
public sealed interface HandoverMessage {
    /** The maximum number of items in a request, which then fits in any datagram. */
    int ITEMS_MAX = 32;

    /** Something that the sender has. */
    sealed interface Item {}

    /** All entries below a node of the trie, by the first 64 bits of its hash. */
    record Subtree(int depth, long path, long hash) implements Item {}

    /**
     * An entry. A later one for its key replaces it.
     *
     * @param withValue whether the sender stores the entry's large value
     */
    record Single(Message.Offer entry, boolean withValue) implements Item {
        public static Single of(Entry entry, boolean withValue) {
            return new Single(new Message.Offer(entry.key().prefix(), entry.version(), entry.owner()), withValue);
        }
    }

    /** What the receiver says of an item. The order is that of the codes. */
    enum Answer {
        STORED,
        /** It lacks a {@link Single} and requests it, or has a different {@link Subtree}. */
        LACKING,
        /** It has no room for the item, or does not share its scope. */
        REFUSED
    }

    /** Asks the receiver whether it has some items, and to request the entries and values that it lacks. */
    record Request(int number, List<Item> items) implements HandoverMessage {}

    /** Has one answer for each item, or none if the responder is leaving too. */
    record Response(int number, List<Answer> answers) implements HandoverMessage {}

    @SuppressWarnings("EnumOrdinal")
    default Message wrap() {
        RecordWriter to = new RecordWriter().u8(Family.HANDOVER);
        switch (this) {
            case Request(int number, List<Item> items) -> {
                to.u8(1).u32(number).u8(items.size());
                items.forEach(item -> write(to, item));
            }
            case Response(int number, List<Answer> answers) -> {
                to.u8(2).u32(number).u8(answers.size());
                answers.forEach(answer -> to.u8(answer.ordinal()));
            }
        }
        return new Message.Extension(to.toBytes());
    }

    private static void write(RecordWriter to, Item item) {
        switch (item) {
            case Subtree(int depth, long path, long hash) ->
                to.u8(1).u8(depth).u64(path).u64(hash);
            case Single(Message.Offer entry, boolean withValue) ->
                to.u8(withValue ? 3 : 2).u64(entry.key()).u64(entry.version()).u64(entry.owner());
        }
    }

    /** Decodes a message, or returns null if the bytes are malformed. */
    static @Nullable HandoverMessage read(RecordReader from) {
        from.check(from.u8() == Family.HANDOVER);
        int kind = from.u8();
        int number = from.u32();
        int count = from.u8();
        from.check(count <= ITEMS_MAX);
        HandoverMessage message = switch (kind) {
            case 1 -> new Request(number, from.list(count, HandoverMessage::item));
            case 2 -> new Response(number, from.list(count, HandoverMessage::answer));
            default -> null;
        };
        return from.ifComplete(message);
    }

    private static Item item(RecordReader from) {
        int kind = from.u8();
        from.check(kind >= 1 && kind <= 3);
        if (kind > 1) {
            return new Single(new Message.Offer(from.u64(), from.u64(), from.u64()), kind == 3);
        }
        int depth = from.u8();
        from.check(depth >= 1 && depth <= Trie.DEPTH_MAX);
        return new Subtree(depth, from.u64(), from.u64());
    }

    private static Answer answer(RecordReader from) {
        int code = from.u8();
        return from.known(code < Answer.values().length ? Answer.values()[code] : null, Answer.REFUSED);
    }
}
