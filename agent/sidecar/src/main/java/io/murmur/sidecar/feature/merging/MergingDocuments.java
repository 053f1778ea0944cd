package io.murmur.sidecar.feature.merging;

import io.murmur.crdt.part.Part;
import io.murmur.protocol.state.Version;
import io.murmur.sidecar.api.http.Encodings;
import io.murmur.sidecar.feature.kv.EntryDocuments.ProofDocument;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The JSON documents of sets, maps, maxima and minima. */
public final class MergingDocuments {
    private MergingDocuments() {}

    /**
     * A page of the names of one kind.
     *
     * @param names in the order of their bytes
     * @param next the {@code after} parameter for the next page; absent on the last page
     */
    public record ValueNamesDocument(
            List<String> names, @Nullable String next) {}

    /**
     * A page of a set.
     *
     * @param name the name of the set
     * @param size the number of elements in the whole set
     * @param elements in the order of their bytes
     * @param next the {@code after} parameter for the next page; absent on the last page
     */
    public record SetDocument(
            String name,
            int size,
            List<ElementDocument> elements,
            @Nullable String next) {}

    /**
     * An element of a set, with its latest addition.
     *
     * @param element the element
     * @param owner the id of the agent that wrote it
     * @param writtenMillis the time of the write, in milliseconds since the Unix epoch
     * @param proofs the part that adds the element; present only with {@code proof=true}
     */
    public record ElementDocument(
            String element,
            String owner,
            long writtenMillis,
            @Nullable List<ProofDocument> proofs) {
        public static ElementDocument of(Part part, @Nullable List<ProofDocument> proofs) {
            return new ElementDocument(part.text(), ownerOf(part), millisOf(part), proofs);
        }
    }

    /**
     * A change to a set.
     *
     * @param change {@code add} or {@code remove}
     * @param element the element
     */
    public record ElementChangeDocument(String change, String element) {}

    /**
     * A page of a map.
     *
     * @param name the name of the map
     * @param size the number of fields in the whole map
     * @param fields in the order of their bytes
     * @param next the {@code after} parameter for the next page; absent on the last page
     */
    public record MapDocument(
            String name,
            int size,
            List<FieldDocument> fields,
            @Nullable String next) {}

    /**
     * A field of a map, with its latest value.
     *
     * @param field the field
     * @param value the value as text; absent if it is not UTF-8
     * @param valueBase64 the value in Base64; present only if it is not UTF-8
     * @param owner the id of the agent that wrote it
     * @param writtenMillis the time of the write, in milliseconds since the Unix epoch
     * @param concurrent up to 7 older values that no later write has seen, newest first; absent if there is none
     * @param proofs the parts with these values, in the same order; present only with {@code proof=true}
     */
    public record FieldDocument(
            String field,
            @Nullable String value,
            @Nullable String valueBase64,
            String owner,
            long writtenMillis,
            @Nullable List<ConcurrentValueDocument> concurrent,
            @Nullable List<ProofDocument> proofs) {
        /** Describes the current parts of a field, of which the winner is the first. */
        public static FieldDocument of(List<Part> current, @Nullable List<ProofDocument> proofs) {
            List<ConcurrentValueDocument> values =
                    current.stream().map(ConcurrentValueDocument::of).toList();
            ConcurrentValueDocument winner = values.getFirst();
            return new FieldDocument(
                    current.getFirst().text(),
                    winner.value,
                    winner.valueBase64,
                    winner.owner,
                    winner.writtenMillis,
                    values.size() > 1 ? values.subList(1, values.size()) : null,
                    proofs);
        }

        /** Returns the value for display. */
        public String content() {
            return display(value, valueBase64);
        }
    }

    /**
     * A value of a field that was written concurrently with the latest one.
     *
     * @param value the value as text; absent if it is not UTF-8
     * @param valueBase64 the value in Base64; present only if it is not UTF-8
     * @param owner the id of the agent that wrote it
     * @param writtenMillis the time of the write, in milliseconds since the Unix epoch
     */
    public record ConcurrentValueDocument(
            @Nullable String value, @Nullable String valueBase64, String owner, long writtenMillis) {
        static ConcurrentValueDocument of(Part part) {
            byte[] value = part.value().toArray();
            String text = Encodings.utf8OrNull(value);
            return new ConcurrentValueDocument(
                    text, text == null ? Encodings.base64(value) : null, ownerOf(part), millisOf(part));
        }

        /** Returns the value for display. */
        public String content() {
            return display(value, valueBase64);
        }
    }

    /**
     * A change to a map.
     *
     * @param change {@code put} or {@code remove}
     * @param field the field
     * @param current the field after the change; absent if it was removed
     */
    public record FieldChangeDocument(
            String change, String field, @Nullable FieldDocument current) {}

    /**
     * A batch of elements of a set, or of fields of a map.
     *
     * @param elements 1 to 128 different ones
     */
    public record ElementsDocument(List<WantedElement> elements) {}

    /**
     * An element of a set, or a field of a map with its value.
     *
     * @param element the element or the field
     * @param value a field's value as text
     * @param valueBase64 a field's value in Base64, instead of {@code value}
     */
    public record WantedElement(
            String element,
            @Nullable String value,
            @Nullable String valueBase64) {}

    /**
     * The result of a batch of elements.
     *
     * @param written how many of them were absent, or had another value
     */
    public record ElementsWrittenDocument(int written) {}

    /**
     * A maximum or a minimum.
     *
     * @param name its name
     * @param value the highest or lowest number that this agent has seen
     * @param owner the id of the agent that wrote it
     * @param writtenMillis the time of the write, in milliseconds since the Unix epoch
     * @param proofs the part with the number; present only with {@code proof=true}
     */
    public record ExtremeDocument(
            String name,
            long value,
            String owner,
            long writtenMillis,
            @Nullable List<ProofDocument> proofs) {
        public static ExtremeDocument of(Part part, @Nullable List<ProofDocument> proofs) {
            return new ExtremeDocument(part.name(), part.number(), ownerOf(part), millisOf(part), proofs);
        }
    }

    /**
     * A number for a maximum or a minimum.
     *
     * @param value a signed 64-bit integer
     */
    public record OfferDocument(Long value) {}

    private static String ownerOf(Part part) {
        return Encodings.hex(part.entry().owner());
    }

    private static long millisOf(Part part) {
        return Version.millis(part.entry().version());
    }

    private static String display(@Nullable String value, @Nullable String valueBase64) {
        return value == null ? Encodings.BASE64 + valueBase64 : Encodings.displayText(value);
    }
}
