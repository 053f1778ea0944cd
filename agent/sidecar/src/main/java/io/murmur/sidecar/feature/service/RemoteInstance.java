package io.murmur.sidecar.feature.service;

import io.murmur.hierarchical.query.gather.question.InstanceRow;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** An instance that the index or a gather has found, with its agent's group and tags. */
record RemoteInstance(Instance instance, long group, Map<String, String> agentTags) {
    /** Decodes some rows, and omits malformed ones. */
    static List<RemoteInstance> of(List<InstanceRow> rows) {
        List<RemoteInstance> decoded = new ArrayList<>(rows.size());
        for (InstanceRow row : rows) {
            Instance instance = Instance.read(
                    row.owner(),
                    row.version(),
                    row.name(),
                    row.id(),
                    row.value().toArray());
            if (instance != null) {
                decoded.add(new RemoteInstance(instance, row.group(), row.agentTags()));
            }
        }
        return decoded;
    }
}
