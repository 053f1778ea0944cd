package io.murmur.voting.chain;

import io.murmur.protocol.host.AgentContext;
import io.murmur.protocol.wire.Bytes;
import io.murmur.voting.proof.AskedQuestion;
import java.util.HashSet;
import java.util.Set;
import java.util.TreeMap;

/** Deletes this agent's questions, certificates and evidence once their blocks are old, which bounds the state. */
public final class OldEntries {
    private final AgentContext local;
    private final TreeMap<Long, Set<Bytes>> keys = new TreeMap<>();
    private final Set<Bytes> known = new HashSet<>();

    public OldEntries(AgentContext local) {
        this.local = local;
    }

    /** Registers one of this agent's entries for deletion with the block of a height. */
    public void add(long height, Bytes key) {
        if (known.add(key)) {
            keys.computeIfAbsent(height, _ -> new HashSet<>()).add(key);
        }
    }

    /** Registers a closed question for deletion, if this agent is its author. */
    public void closed(AskedQuestion question, long height) {
        if (question.author() == local.id()) {
            add(height, question.key());
        }
    }

    /** Clears all registrations, because a rollback has changed their heights. */
    public void clear() {
        keys.clear();
        known.clear();
    }

    /** Deletes the entries registered below a height. */
    public void delete(long below) {
        while (!keys.isEmpty() && keys.firstKey() < below) {
            for (Bytes key : keys.pollFirstEntry().getValue()) {
                known.remove(key);
                local.write(key, null);
            }
        }
    }
}
