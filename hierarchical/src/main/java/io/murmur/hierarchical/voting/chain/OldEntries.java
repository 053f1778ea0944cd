package io.murmur.hierarchical.voting.chain;

import io.murmur.hierarchical.voting.proof.AskedQuestion;
import io.murmur.protocol.host.AgentContext;
import io.murmur.protocol.wire.Bytes;
import java.util.HashSet;
import java.util.Set;
import java.util.TreeMap;

/**
 * Deletes what this agent told about old blocks: its questions, and the certificates that it published. Without that the state
 * would grow with each decision.
 */
public final class OldEntries {
    private final AgentContext local;
    private final TreeMap<Long, Set<Bytes>> keys = new TreeMap<>();
    private final Set<Bytes> known = new HashSet<>();

    public OldEntries(AgentContext local) {
        this.local = local;
    }

    /** Takes the key of an entry of this agent that tells about the block of a height. */
    public void add(long height, Bytes key) {
        if (known.add(key)) {
            keys.computeIfAbsent(height, _ -> new HashSet<>()).add(key);
        }
    }

    /** Takes the news that a question is closed. Its author deletes it later. */
    public void closed(AskedQuestion question, long height) {
        if (question.author() == local.id()) {
            add(height, question.key());
        }
    }

    /** Forgets all keys, since the heights that they belong to have changed. */
    public void clear() {
        keys.clear();
        known.clear();
    }

    /** Deletes all entries about blocks below a height. */
    public void delete(long below) {
        while (!keys.isEmpty() && keys.firstKey() < below) {
            for (Bytes key : keys.pollFirstEntry().getValue()) {
                known.remove(key);
                local.write(key, null);
            }
        }
    }
}
