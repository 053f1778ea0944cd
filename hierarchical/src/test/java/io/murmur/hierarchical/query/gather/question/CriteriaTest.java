package io.murmur.hierarchical.query.gather.question;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.murmur.protocol.choice.AgentSelector;
import io.murmur.protocol.choice.Criterion;
import io.murmur.protocol.choice.Preference;
import io.murmur.protocol.roster.Address;
import io.murmur.protocol.roster.Member;
import io.murmur.protocol.roster.Status;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** How criteria are written, and how they rank agents. */
class CriteriaTest {
    @Test
    void aTermHasANameAWeightAndADirection() {
        Criteria criteria = Criteria.parse("load:3, load:low,größe/frei %:2,heat:5:90..-0.5,a\\,b:c:high");
        assertEquals(Map.of(Criterion.LOAD, 3), criteria.weights());
        assertEquals(
                List.of(
                        Preference.relative("load", 1, false),
                        Preference.relative("größe/frei %", 2, true),
                        new Preference("heat", 5, 90_000_000, -500_000, false),
                        Preference.relative("a,b:c", 1, true)),
                criteria.preferences());
    }

    @Test
    void invalidCriteriaAreRefused() {
        for (String bad : List.of(
                "",
                "load,",
                "load,load",
                "a,a:low",
                "load:0",
                "a:101",
                "a:1..1",
                "a:0..1e13",
                "a,b,c,d,e,f,g,h,load")) {
            assertThrows(
                    IllegalArgumentException.class, () -> Criteria.parse(bad).request(1, false, ""), bad);
        }
    }

    @Test
    void weightsApplyToScoresWhateverTheUnits() {
        List<Map<String, Long>> numbers =
                List.of(Map.of("disk", 9_000_000_000_000L, "queue", 8L), Map.of("disk", 1L, "queue", 0L));
        assertEquals(List.of(0L, 1L), rank("disk:2:0..9e6,queue:8e-6..0", numbers));
        assertEquals(List.of(1L, 0L), rank("disk:0..9e6,queue:2:8e-6..0", numbers));
    }

    @Test
    void theWorstNumberRanksAboveNone() {
        List<Map<String, Long>> numbers = new ArrayList<>(Collections.nCopies(20, Map.of()));
        numbers.addAll(List.of(Map.of("disk", -5L), Map.of("disk", 1L), Map.of("disk", 2L)));
        assertEquals(List.of(22L, 21L, 20L), rank("disk:0..9e12", numbers).subList(0, 3));
    }

    @Test
    void aRelativePreferenceSpansTheExtremes() {
        Preference low = Preference.relative("heat", 1, false);
        assertEquals(
                List.of(1_000.0, 500.0, 0.0),
                Stream.of(Long.MIN_VALUE, 0L, Long.MAX_VALUE)
                        .map(low.fittedTo(Long.MIN_VALUE, Long.MAX_VALUE)::score)
                        .toList());
        assertEquals(1_000, low.fittedTo(7, 7).score(7L));
    }

    private static List<Long> rank(String by, List<Map<String, Long>> numbers) {
        List<Member> members = IntStream.range(0, numbers.size())
                .mapToObj(i -> new Member(i, new Address(0, i, 7946), 0, Status.ALIVE, ""))
                .toList();
        return AgentSelector.of(
                        members,
                        _ -> null,
                        id -> numbers.get((int) id),
                        Criteria.parse(by).request(members.size(), false, ""))
                .stream()
                .map(agent -> agent.member().id())
                .toList();
    }
}
