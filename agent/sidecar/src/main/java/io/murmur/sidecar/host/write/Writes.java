package io.murmur.sidecar.host.write;

import io.murmur.protocol.agent.Agent;
import io.murmur.protocol.agent.BatchOutcome;
import io.murmur.protocol.agent.EntryDraft;
import io.murmur.protocol.agent.Outcome;
import io.murmur.protocol.state.Scope;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;

/** Writes and deletes entries. A write completes once it is visible to local reads. Thread-safe. */
public final class Writes {
    /** Runs a command that writes on the agent's event loop, and passes it the time in nanoseconds. */
    @FunctionalInterface
    public interface Runner {
        /** The command writes this many entries and bytes of values. The first entry has this key. */
        <T> CompletableFuture<T> run(byte[] key, int entries, int bytes, BiFunction<Agent, Long, T> command);
    }

    private final Runner runner;

    public Writes(Runner runner) {
        this.runner = runner;
    }

    /** Writes a value if a condition holds, and fails with {@link Condition.Unmet} otherwise. */
    public CompletableFuture<Outcome> put(byte[] key, byte[] value, Scope scope, Condition condition) {
        return write(key, value.length, scope, condition, (agent, now) -> agent.put(now, key, value, scope));
    }

    /** Writes an entry, which may be an expiring one. */
    public CompletableFuture<Outcome> write(EntryDraft draft, Condition condition) {
        return write(
                draft.key().toArray(), bytes(draft), draft.scope(), condition, (agent, now) -> agent.write(now, draft));
    }

    /** Writes a batch atomically, or nothing if any condition fails. No two entries may share a key and scope. */
    public CompletableFuture<BatchOutcome> write(List<GuardedDraft> guarded) {
        List<EntryDraft> drafts = guarded.stream().map(GuardedDraft::draft).toList();
        byte[] first = drafts.isEmpty() ? new byte[0] : drafts.getFirst().key().toArray();
        return runner.run(
                first, drafts.size(), drafts.stream().mapToInt(Writes::bytes).sum(), (agent, now) -> {
                    for (int i = 0; i < drafts.size(); i++) {
                        EntryDraft draft = drafts.get(i);
                        guarded.get(i).condition().check(agent, draft.key().toArray(), draft.scope(), i);
                    }
                    return agent.write(now, drafts);
                });
    }

    /** Deletes a key. */
    public CompletableFuture<Outcome> delete(byte[] key, Scope scope, Condition condition) {
        return write(key, 0, scope, condition, (agent, now) -> agent.delete(now, key, scope));
    }

    private static int bytes(EntryDraft draft) {
        return draft.content() instanceof EntryDraft.Value value ? value.bytes().length() : 0;
    }

    private CompletableFuture<Outcome> write(
            byte[] key, int bytes, Scope scope, Condition condition, BiFunction<Agent, Long, Outcome> command) {
        return runner.run(key, 1, bytes, (agent, now) -> {
            condition.check(agent, key, scope, Condition.Unmet.ALONE);
            return command.apply(agent, now);
        });
    }
}
