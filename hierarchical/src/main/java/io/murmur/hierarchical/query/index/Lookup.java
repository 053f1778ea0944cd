package io.murmur.hierarchical.query.index;

import io.murmur.hierarchical.query.gather.question.InstanceRow;
import java.util.List;

/**
 * The answer to a lookup.
 *
 * @param rows all instances or, if there are more than {@value #INSTANCES_MAX}, healthy and near ones; in
 *     {@link InstanceRow#ORDER}
 */
public record Lookup(List<InstanceRow> rows, LookupStatus status) {
    public static final int INSTANCES_MAX = 128;

    public Lookup {
        rows = List.copyOf(rows);
    }
}
