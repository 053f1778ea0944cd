package io.murmur.hierarchical.tree.group;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.constraints.LongRange;

class RecentGroupsProperties {
    @Property(tries = 100)
    void retainsTheLatestValuesOfTheLatestGroups(
            @ForAll @IntRange(min = 1, max = 5) int max, @ForAll List<@LongRange(min = 1, max = 8) Long> written) {
        RecentGroups<Integer> recent = new RecentGroups<>(max);
        SequencedMap<Long, Integer> model = new LinkedHashMap<>();
        for (int i = 0; i < written.size(); i++) {
            recent.put(written.get(i), i);
            model.putLast(written.get(i), i);
            if (model.size() > max) {
                model.pollFirstEntry();
            }
        }

        assertArrayEquals(model.keySet().stream().mapToLong(Long::longValue).toArray(), recent.groups());
        for (long group = 1; group <= 8; group++) {
            assertEquals(model.get(group), recent.get(group));
        }
    }
}
