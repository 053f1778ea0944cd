package io.murmur.schema;

import java.util.List;
import java.util.stream.Stream;

/**
 * An entity that signals are associated with, described by resource attributes.
 *
 * @param identity the identifying attributes
 * @param description the descriptive attributes
 */
public record Entity(String type, String brief, List<Use> identity, List<Use> description) {

    /** Returns the identifying attributes, followed by the descriptive ones. */
    public List<Use> attributes() {
        return Stream.of(identity, description).flatMap(List::stream).toList();
    }
}
