package io.murmur.sidecar.feature.service;

import io.murmur.sidecar.api.gather.CoverageDocuments.CoverageDocument;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;
import org.jspecify.annotations.Nullable;

/**
 * The result of a lookup.
 *
 * @param ranks the matching instances, grouped by distance, nearest first
 * @param remoteTags the tags of those of their agents that are in other groups
 * @param total the number of matching instances in the swarm; null if only a gather could count them
 * @param conclusive whether an instance that is not listed is absent, or omitted only for their number
 * @param wantsGather whether a gather would find more of the instances that were asked for
 * @param pending completes when the index has its first answer; null unless that is awaited
 */
public record Found(
        List<List<Instance>> ranks,
        Map<Long, Map<String, String>> remoteTags,
        @Nullable Integer total,
        CoverageDocument coverage,
        boolean conclusive,
        boolean wantsGather,
        @Nullable CompletableFuture<?> pending) {
    /** Returns the nearest instances, as many as the search allows. */
    public List<Instance> instances(Search search) {
        List<Instance> nearest = new ArrayList<>();
        for (List<Instance> rank : ranks) {
            int from = nearest.size();
            nearest.addAll(rank);
            if (search.shuffled()) {
                Collections.shuffle(nearest.subList(from, nearest.size()), ThreadLocalRandom.current());
            }
        }
        return nearest.subList(0, Math.min(nearest.size(), search.limit()));
    }
}
