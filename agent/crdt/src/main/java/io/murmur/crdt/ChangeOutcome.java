package io.murmur.crdt;

import io.murmur.crdt.part.Part;
import io.murmur.crdt.part.ValueKind;
import io.murmur.protocol.host.WriteRejection;
import io.murmur.protocol.state.Entry;
import java.util.List;

/** The result of a {@link ValueChange}. Only {@link Written} has changed anything. */
public sealed interface ChangeOutcome {
    /**
     * The change was applied locally.
     *
     * @param entries the new part, if there is one, and then the tombstones
     */
    record Written(List<Entry> entries) implements ChangeOutcome {}

    /** The maximum or minimum has already reached the number, as this part shows. */
    record Unchanged(Part current) implements ChangeOutcome {}

    /** The element to remove is absent. */
    record Absent() implements ChangeOutcome {}

    /** The name belongs to a value of another kind. */
    record WrongKind(ValueKind actual) implements ChangeOutcome {}

    /** The set or map has {@link ValueWriter#ELEMENTS_MAX} elements. */
    record TooManyElements() implements ChangeOutcome {}

    /** The agent rejected the entries, as it would a plain write. */
    record Rejected(WriteRejection reason) implements ChangeOutcome {}
}
