package io.murmur.sidecar.feature.merging;

import io.murmur.crdt.Siblings;
import io.murmur.crdt.part.Part;
import io.murmur.crdt.part.ValueKind;
import io.murmur.protocol.state.Entry;
import io.murmur.sidecar.feature.watch.Feed;
import io.murmur.sidecar.feature.watch.Watch;
import io.murmur.sidecar.host.node.Node;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Selects the changes to one set or map for one watch. An event has the element's state when it is sent, so a client
 * that applies the events in order reaches the agent's state, in whatever order the parts arrived.
 */
final class ElementChanges implements Watch.Selection {
    private final Node node;
    private final ValueKind kind;
    private final String name;
    private @Nullable Object last;

    ElementChanges(Node node, ValueKind kind, String name) {
        this.node = node;
        this.kind = kind;
        this.name = name;
    }

    @Override
    public @Nullable Object document(Feed.Change change) {
        Entry entry = change.entry();
        Part part = entry == null ? null : Part.readKey(entry);
        if (part == null || part.kind() != kind || !part.name().equals(name)) {
            return null;
        }
        List<Part> parts = node.view().parts().of(kind, name, part.element());
        if (part.entry().isTombstone()
                && parts.stream().anyMatch(other -> other.superseded().contains(part.tag()))) {
            return null; // deleting a superseded part changes nothing that readers see
        }
        Object document = ElementRequests.change(kind, part.text(), ElementRequests.shown(kind, Siblings.of(parts)));
        if (document.equals(last)) {
            return null; // a removal writes a tombstone for each part
        }
        last = document;
        return document;
    }
}
