package io.murmur.hierarchical.tree.reshape;

import static io.murmur.hierarchical.tree.reshape.MergeStep.ABSORB;
import static io.murmur.hierarchical.tree.reshape.MergeStep.ATTACH;
import static io.murmur.hierarchical.tree.reshape.MergeStep.FOUND;
import static io.murmur.hierarchical.tree.reshape.MergeStep.MERGE;
import static io.murmur.hierarchical.tree.reshape.MergeStep.WAIT;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.hierarchical.testing.TreeSettings;
import io.murmur.hierarchical.tree.group.FormationSettings;
import io.murmur.hierarchical.tree.reshape.MergeStep.Top;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;

/** The steps that leaders choose on their own complement each other. */
class MergeStepProperties {
    private static final FormationSettings SETTINGS =
            TreeSettings.withGroups(8, 3).formation();
    private static final Set<Set<MergeStep>> COMPLEMENTS =
            Set.of(Set.of(ATTACH, WAIT), Set.of(MERGE, ABSORB), Set.of(FOUND, WAIT));

    @Provide
    Arbitrary<List<Top>> trees() {
        return Combinators.combine(
                        Arbitraries.longs(),
                        Arbitraries.integers().between(0, 2),
                        Arbitraries.integers().between(1, SETTINGS.groupMax() + 1),
                        Arbitraries.integers().between(0, 3))
                .as(Top::new)
                .list()
                .uniqueElements(Top::group)
                .ofMinSize(2)
                .ofMaxSize(12);
    }

    private static MergeStep step(Top own, Top other) {
        return MergeStep.choose(own, other, false, SETTINGS);
    }

    @Property
    void exactlyOneOfTwoLeadersActs(@ForAll("trees") List<Top> trees) {
        for (int i = 0; i < trees.size(); i++) {
            Top one = trees.get(i);
            for (Top other : trees.subList(0, i)) {
                Set<MergeStep> steps = EnumSet.of(step(one, other), step(other, one));
                assertTrue(COMPLEMENTS.contains(steps), one + " and " + other + " choose " + steps);
                assertTrue(!steps.contains(MERGE) || one.size() + other.size() <= SETTINGS.groupMax());
            }
        }
    }

    @Property
    void aLeaderOnlyAttachesToATreeOfUnknownSize(@ForAll("trees") List<Top> trees) {
        Top own = trees.getFirst();
        Top other = trees.getLast();
        Top unknown = new Top(other.group(), other.level(), 0, other.weight());
        assertEquals(other.level() > own.level() ? ATTACH : WAIT, step(own, unknown));
    }

    @Property
    void aLeaderThatAwaitsItsParentOnlyAttachesToAHigherTree(@ForAll("trees") List<Top> trees) {
        Top own = trees.getFirst();
        Top other = trees.getLast();
        assertEquals(other.level() > own.level() ? ATTACH : WAIT, MergeStep.choose(own, other, true, SETTINGS));
    }

    @Property
    void treesThatMeetInAnyOrderEndAsOne(@ForAll("trees") List<Top> initial, @ForAll long seed) {
        Random random = new Random(seed);
        List<Top> trees = new ArrayList<>(initial);
        for (int meeting = 0; trees.size() > 1 && meeting < initial.size() * initial.size(); meeting++) {
            Collections.shuffle(trees, random);
            Top one = trees.removeLast();
            Top other = trees.removeLast();
            trees.addAll(after(one, other, random));
            trees.addAll(after(other, one, random));
        }
        assertEquals(1, trees.size(), trees::toString);
    }

    /** Returns a tree's top after its leader's step, or nothing if the tree has become part of the other. */
    private static List<Top> after(Top own, Top other, Random random) {
        return switch (step(own, other)) {
            case ATTACH, MERGE -> List.of();
            case ABSORB -> List.of(new Top(own.group(), own.level(), own.size() + other.size(), own.weight()));
            case FOUND -> List.of(new Top(random.nextLong(), own.level() + 1, 1, own.weight()));
            case WAIT -> List.of(own);
        };
    }
}
