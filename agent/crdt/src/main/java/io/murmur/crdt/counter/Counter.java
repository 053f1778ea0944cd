package io.murmur.crdt.counter;

import io.murmur.crdt.part.Part;
import io.murmur.crdt.part.Parts;
import io.murmur.crdt.part.ValueKind;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.Version;
import io.murmur.protocol.wire.Bytes;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A counter in one state: its greatest base, plus the shares that neither it nor a subtotal covers. */
public final class Counter {
    private final List<Part> parts = new ArrayList<>();
    private final List<Share> shares = new ArrayList<>();
    private final List<Part> obsolete = new ArrayList<>();
    /** The greatest subtotal of each period, by its end. */
    private final Map<Long, Share> subtotals = new LinkedHashMap<>(0);

    private final List<Part> subtotalled = new ArrayList<>();
    private @Nullable Part deadline;
    private long subtotalledMillis;
    private Base base = Base.NONE;
    private long foldedMillis;
    private Total total = Total.ZERO;

    private Counter(List<Part> all) {
        for (Part part : all) {
            Base candidate = Base.read(part);
            if (candidate != null && candidate.compareTo(base) > 0) {
                base = candidate;
                foldedMillis = Version.millis(part.entry().version());
            }
            Share share = Share.read(part);
            if (share != null && share.isSubtotal() && !isSubtotalled(share)) {
                subtotals.put(share.endMillis(), share);
                subtotalledMillis =
                        Math.max(subtotalledMillis, Version.millis(part.entry().version()));
            }
        }
        all.forEach(this::include);
    }

    /** Reads a counter. One that has no parts has the value 0. */
    public static Counter read(Parts parts, String name) {
        return new Counter(parts.all(ValueKind.COUNTER, name));
    }

    /** Reads a counter from parts that another agent has presented. Each key counts once. */
    public static Counter of(List<Part> parts) {
        Map<Bytes, Part> distinct = new LinkedHashMap<>();
        parts.forEach(part -> distinct.putIfAbsent(part.element(), part));
        return new Counter(List.copyOf(distinct.values()));
    }

    /** Returns whether two entries of one key are shares, and the first has more additions. */
    public static boolean isLaterShare(Entry one, Entry other) {
        Share first = share(one);
        Share second = first == null ? null : share(other);
        return first != null
                && second != null
                && first.total().additions() > second.total().additions();
    }

    /** Returns whether two entries of one key are deadlines, and the first is later. */
    public static boolean isLaterDeadline(Entry one, Entry other) {
        long second = Deadline.millis(Part.read(other));
        return second > 0 && Deadline.millis(Part.read(one)) > second;
    }

    static @Nullable Share share(Entry entry) {
        Part part = Part.read(entry);
        return part != null && part.kind() == ValueKind.COUNTER ? Share.read(part) : null;
    }

    private void include(Part part) {
        Share share = Share.read(part);
        Base folded = share == null ? Base.read(part) : null;
        if (share != null && isSubtotalled(share)) {
            subtotalled.add(part);
        } else if (share != null && !base.covers(share)) {
            shares.add(share);
            parts.add(part);
            total = total.plus(share.total());
        } else if (base.equals(folded)) {
            parts.add(part);
            total = total.plus(base.total());
        } else if (Deadline.millis(part) > 0) {
            deadline = part;
        } else if (share != null || folded != null) { // anything else may be of a later release
            obsolete.add(part);
        }
    }

    /** Returns whether a part is a share that is covered, or a lesser base. */
    public boolean ignores(Part part) {
        Share share = Share.read(part);
        Base folded = share == null ? Base.read(part) : null;
        return share == null ? folded != null && folded.compareTo(base) < 0 : covers(share);
    }

    boolean covers(Share share) {
        return base.covers(share) || isSubtotalled(share);
    }

    private boolean isSubtotalled(Share share) {
        Share subtotal = subtotals.get(share.endMillis());
        return subtotal != null && subtotal.covers(share);
    }

    /** Returns the time up to which a subtotal covers short shares, or 0. */
    long closedMillis() {
        return subtotals.values().stream().mapToLong(Share::closeMillis).max().orElse(0);
    }

    /** Returns the parts that a subtotal covers, once it is older than a time. */
    List<Part> subtotalledBefore(long millis) {
        return subtotalledMillis <= millis ? subtotalled : List.of();
    }

    public Total total() {
        return total;
    }

    /** Returns the parts that make up the total. */
    public List<Part> parts() {
        return Collections.unmodifiableList(parts);
    }

    /** Returns all parts. The obsolete ones come first, because they would count again without the base. */
    public Stream<Part> inOrderOfDeletion() {
        return Stream.concat(
                Stream.of(subtotalled, obsolete, parts).flatMap(List::stream), Stream.ofNullable(deadline));
    }

    /** Returns the part that says when the counter expires, or null. */
    public @Nullable Part deadline() {
        return deadline;
    }

    Base base() {
        return base;
    }

    /** Returns when the base was written, in Unix milliseconds. */
    long foldedMillis() {
        return foldedMillis;
    }

    /** Returns the shares that the base does not cover. */
    List<Share> shares() {
        return shares;
    }

    /** Returns the lesser bases and the covered shares. */
    List<Part> obsolete() {
        return obsolete;
    }
}
