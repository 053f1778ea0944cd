package io.murmur.sim.decide;

import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.Scope;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Checks that no question is left open once the faults are over and every question is due.
 * <ul>
 * <li>No agent lists an open question.
 * <li>Each question whose entry is stored at any agent has a result. One that was lost with its author's disk needs
 *     none.
 * </ul>
 *
 * <p>A <i>late</i> question needs no result either: one that has not reached a quorum of voters within
 * {@code blocksKept} blocks of its author's last block. Voters may be unable to distinguish it from a question whose
 * result they have pruned.
 */
final class OpenQuestionChecker {
    private final DecisionsSwarm swarm;
    private final OneResultChecker results;
    private final int blocksKept;
    private final int quorum;
    /** The key hash of each question's entry, by question id. */
    private final Map<Hash, Hash> keyHashes = new LinkedHashMap<>();
    /** Questions by the chain length at which they must have reached a quorum. */
    private final TreeMap<Long, List<Hash>> deadlines = new TreeMap<>();

    private final Set<Hash> late = new HashSet<>();

    OpenQuestionChecker(DecisionsSwarm swarm, DecisionsPlan plan, OneResultChecker results) {
        this.swarm = swarm;
        this.results = results;
        this.blocksKept = plan.settings().blocksKept();
        this.quorum = DecisionsPlan.quorum(plan.voters());
    }

    /** Records a question that an agent has just asked. */
    void asked(DecidingAgent author, Hash id, byte[] key) {
        keyHashes.put(id, Scope.SWARM.position(key, swarm.hasher()));
        if (author.isForked()) {
            late.add(id); // its last block is not on the chain at all
        }
        deadlines
                .computeIfAbsent(author.knownBlocks() + blocksKept, _ -> new ArrayList<>())
                .add(id);
        findLate();
    }

    /** Marks the questions that have become late. Must be called whenever the chain grows. */
    void findLate() {
        while (!deadlines.isEmpty() && deadlines.firstKey() <= results.blocks()) {
            for (Hash id : deadlines.pollFirstEntry().getValue()) {
                long holders = swarm.checked()
                        .filter(agent -> agent.isVoter() && holds(agent, id))
                        .count();
                if (holders < quorum) {
                    late.add(id);
                }
            }
        }
    }

    int questions() {
        return keyHashes.size();
    }

    /** Returns one line for each agent that still has an open question. */
    List<String> violations() {
        List<Hash> undecided = keyHashes.keySet().stream()
                .filter(id -> !results.hasResult(id) && !late.contains(id))
                .toList();
        List<String> violations = new ArrayList<>();
        for (DecidingAgent agent : swarm.checked().toList()) {
            List<Hash> listed = agent.decisions().view().open().stream()
                    .map(poll -> poll.asked().id())
                    .toList();
            List<Hash> held = undecided.stream().filter(id -> holds(agent, id)).toList();
            if (!listed.isEmpty() || !held.isEmpty()) {
                violations.add(describe(agent, listed.isEmpty() ? held : listed, !listed.isEmpty()));
            }
        }
        return violations;
    }

    private boolean holds(DecidingAgent agent, Hash id) {
        Entry entry = agent.agent().state().get(keyHashes.getOrDefault(id, Hash.ZERO));
        return entry != null && !entry.isTombstone();
    }

    private String describe(DecidingAgent agent, List<Hash> open, boolean isListed) {
        Hash first = open.getFirst();
        return OneResultChecker.name(first) + " is left open at " + swarm.name(agent)
                + (isListed ? "" : ", which does not list it")
                + (results.hasResult(first) ? ", although it has a result" : "")
                + (open.size() > 1 ? " (and " + (open.size() - 1) + " more)" : "");
    }
}
