package io.murmur.hierarchical.query.aggregate;

import io.murmur.hierarchical.query.facts.Readings;
import io.murmur.hierarchical.query.summary.Shape;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.Scope;
import io.murmur.protocol.state.State;
import io.murmur.protocol.wire.Bytes;
import io.murmur.protocol.wire.RecordReader;
import io.murmur.protocol.wire.RecordWriter;
import org.jspecify.annotations.Nullable;

/**
 * What the swarm computes from the readings under one name. It is an ordinary entry of scope {@code swarm}: write
 * {@link #value} under {@link #key} to define an aggregate, and delete that key to delete it.
 *
 * @param publish whether the leader of a tree keeps the result in an entry, so that every agent can read it locally
 */
public record Definition(String name, Shape shape, boolean publish) {
    private static final int FORMAT = 1;
    private static final int NAME_BYTES_MAX = 0xFF;

    /** Throws {@link IllegalArgumentException} if the name is invalid. */
    public Definition {
        Readings.requireName(name);
    }

    /** Returns the definition of a name in a state, or null. */
    public static @Nullable Definition find(State state, String name, Hasher hasher) {
        Entry entry = state.get(Scope.SWARM, AggregateKey.DEFINITION.of(name).toArray(), hasher);
        return entry == null ? null : of(entry);
    }

    /** Decodes an entry. Returns null unless it is a well-formed definition. */
    static @Nullable Definition of(Entry entry) {
        String name = AggregateKey.DEFINITION.nameIn(entry);
        if (name == null) {
            return null;
        }
        RecordReader from = RecordReader.ofFormat(FORMAT, Bytes.of(entry.value()));
        return from.ifComplete(readOptions(name, from));
    }

    public Bytes key() {
        return AggregateKey.DEFINITION.of(name);
    }

    public Bytes value() {
        return writeOptions(new RecordWriter().u8(FORMAT)).toBytes();
    }

    public void write(RecordWriter to) {
        writeOptions(to.text(name));
    }

    /** Reads what {@link #write} wrote. Throws {@link IllegalArgumentException} if the name is invalid. */
    public static Definition read(RecordReader from) {
        return readOptions(from.text(NAME_BYTES_MAX), from);
    }

    private RecordWriter writeOptions(RecordWriter to) {
        shape.write(to);
        return to.u8(publish ? 1 : 0);
    }

    private static Definition readOptions(String name, RecordReader from) {
        Shape shape = Shape.read(from);
        int publish = from.u8();
        from.check(publish <= 1);
        return new Definition(name, shape, publish == 1);
    }
}
