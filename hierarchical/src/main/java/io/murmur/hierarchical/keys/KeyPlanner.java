package io.murmur.hierarchical.keys;

import io.murmur.hierarchical.keys.KeyPlan.Item;
import io.murmur.hierarchical.keys.KeyStep.Kind;
import io.murmur.hierarchical.keys.KeyTally.Extent;
import io.murmur.protocol.wire.Bytes;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Turns an operator's step into the next {@link KeyPlan}, or refuses it.
 *
 * <p><b>States.</b> Each agent has a ring, and publishes it. The agent that takes a step tallies those rings, and
 * publishes a plan. Every agent follows the newest plan that it has received.
 *
 * <p><b>Invariants.</b>
 *
 * <ol>
 *   <li>No step cuts off an agent that its tally covers. A key becomes the primary only once all have it, and is removed
 *       only once none encrypts with it.
 *   <li>A plan removes only keys that its author has seen, because an agent with any other key ignores it. Concurrent
 *       plans therefore never take away each other's keys.
 *   <li>Such a fork ends with the next step. Its plan knows every key in the tally, so all agents in the tally follow it.
 * </ol>
 *
 * <p><b>Tests.</b> {@code KeyPlannerTest}; the simulator's operation {@code rotate}, which {@code sim search --rotations}
 * runs amid faults.
 *
 * <p><b>Assumptions.</b> Agents report their rings truthfully: one that does not can delay a rotation until it is revoked.
 * An agent that no tally has covered may lose its last key, and then needs {@link KeyDeliveries a delivery}.
 *
 * @param ring the keys of the agent that takes the step
 * @param newest the plan that the next one succeeds, or null if there is none
 */
public record KeyPlanner(List<Integer> ring, @Nullable KeyPlan newest, KeyTally tally) {
    public enum Refusal {
        /** The plan would have more than {@link KeyPlan#KEYS_MAX} keys. */
        FULL,
        UNKNOWN_KEY,
        /** The key is the primary, and all agents have the same keys. */
        SHARED_ALREADY,
        /** See {@link KeyStep#cutsOff}. */
        CUTS_OFF,
        /** The tally covers too few agents. */
        PARTIAL
    }

    /** Encrypts a key under another, as {@link Item#wrapped} has it. */
    @FunctionalInterface
    public interface Wrapper {
        Bytes wrap(int key, int under);
    }

    /** Returns why a step must not be taken, or null. */
    public @Nullable Refusal refusal(KeyStep step) {
        if (step.kind() != Kind.ADD && !ring.contains(step.key())) {
            return Refusal.UNKNOWN_KEY;
        }
        if (step.result(ring).size() > KeyPlan.KEYS_MAX) {
            return Refusal.FULL;
        }
        if (step.cutsOff(ring, ring) || tally.rings().stream().anyMatch(other -> step.cutsOff(ring, other))) {
            return Refusal.CUTS_OFF;
        }
        return switch (step.kind()) {
            case ADD -> null;
            case SHARE ->
                ring.getFirst() == step.key() && tally.otherThan(ring).isEmpty() ? Refusal.SHARED_ALREADY : null;
            // The loss of a group may be the reason for a new primary key, so it must not block the change.
            case USE -> tally.extent() == Extent.PARTIAL ? Refusal.PARTIAL : null;
            case REMOVE -> tally.extent() == Extent.WHOLE ? null : Refusal.PARTIAL;
        };
    }

    /** Returns the plan for a step that is not refused. A repeated step yields the same plan, which needs no write. */
    public KeyPlan plan(KeyStep step, Wrapper wrapper) {
        List<Integer> numbers = step.result(ring);
        boolean distributes = step.kind() == Kind.ADD || step.kind() == Kind.SHARE;
        List<Item> items = numbers.stream()
                .map(key -> distributes && key == step.key() ? wrapped(key, numbers, wrapper) : kept(key, numbers))
                .toList();
        Stream<List<Integer>> current =
                Stream.concat(Stream.of(ring, newest == null ? ring : newest.numbers()), tally.rings().stream());
        List<Integer> retired = Stream.concat(
                        current.flatMap(List::stream), newest == null ? Stream.empty() : newest.retired().stream())
                .filter(key -> !numbers.contains(key))
                .distinct()
                .limit(KeyPlan.RETIRED_MAX)
                .toList();
        return new KeyPlan(items, retired);
    }

    /** Wraps a key under the one that most rings without it have. After a fork, that may not be the primary. */
    private Item wrapped(int key, List<Integer> numbers, Wrapper wrapper) {
        List<List<Integer>> lacking =
                tally.rings().stream().filter(other -> !other.contains(key)).toList();
        List<Integer> under = numbers.stream()
                .filter(other -> other != key)
                .sorted(Comparator.comparingLong(other ->
                        lacking.stream().filter(each -> !each.contains(other)).count()))
                .limit(1)
                .toList();
        Item kept = kept(key, under);
        return under.isEmpty() || kept.isWrappedUnder(under)
                ? kept
                : new Item(key, wrapper.wrap(key, under.getFirst()));
    }

    /** Returns the newest plan's item if it is wrapped under one of these keys, so that a late agent can catch up. */
    private Item kept(int key, List<Integer> keys) {
        List<Item> items = newest == null ? List.of() : newest.items();
        return items.stream()
                .filter(item -> item.number() == key && item.isWrappedUnder(keys))
                .findFirst()
                .orElse(new Item(key, Bytes.NONE));
    }
}
