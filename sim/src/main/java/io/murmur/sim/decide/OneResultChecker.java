package io.murmur.sim.decide;

import io.murmur.protocol.merkle.Hash;
import io.murmur.voting.agreement.Block;
import io.murmur.voting.agreement.QuestionResult;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Checks that each question has one result, across all agents and the whole run. Unlike an agent, it prunes nothing.
 * <ul>
 * <li>A question has a result in only one block.
 * <li>A height has only one block.
 * <li>No block of an epoch follows the end of that epoch.
 * </ul>
 */
final class OneResultChecker {
    private final Map<Hash, Recorded> results = new HashMap<>();
    private final TreeMap<Long, Block> blocks = new TreeMap<>();
    private final List<String> violations = new ArrayList<>();

    private record Recorded(QuestionResult result, long height, String agent) {
        String text() {
            String choice = result.choice() == 0 ? "" : " " + result.choice();
            return result.outcome() + choice + " in block " + height + " at " + agent;
        }
    }

    /** Records a result that an agent has learned. Returns whether it is new to the checker. */
    boolean record(String agent, QuestionResult result, long height) {
        Recorded next = new Recorded(result, height, agent);
        Recorded first = results.putIfAbsent(result.question(), next);
        if (first != null && (first.height != height || !first.result.equals(result))) {
            violations.add(name(result.question()) + " has two results: " + first.text() + ", and " + next.text());
        }
        return first == null;
    }

    /** Records a block that an agent has accepted. */
    void record(String agent, Block block) {
        Block first = blocks.putIfAbsent(block.height(), block);
        Map.Entry<Long, Block> below = blocks.lowerEntry(block.height());
        Map.Entry<Long, Block> above = blocks.higherEntry(block.height());
        if (first != null && !first.hash().equals(block.hash())) {
            violations.add(agent + " accepts a second block at height " + block.height());
        } else if ((below != null && !mayFollow(block, below.getValue()))
                || (above != null && !mayFollow(above.getValue(), block))) {
            violations.add("former voters decide: block %d of epoch %d at %s does not fit the other blocks' epochs"
                    .formatted(block.height(), block.epoch(), agent));
        }
    }

    private static boolean mayFollow(Block later, Block earlier) {
        return earlier.nextEpoch().isZero() ? later.epoch() >= earlier.epoch() : later.epoch() > earlier.epoch();
    }

    boolean hasResult(Hash question) {
        return results.containsKey(question);
    }

    int results() {
        return results.size();
    }

    /** Returns the length of the chain, up to the last block with a result. */
    long blocks() {
        return blocks.isEmpty() ? 0 : blocks.lastKey() + 1;
    }

    List<String> violations() {
        return violations;
    }

    static String name(Hash question) {
        return "question " + question.hex().substring(0, 8);
    }
}
