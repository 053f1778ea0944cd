package io.murmur.ledger.state;

import java.util.List;

/**
 * The commands that one agent sends to a shard together. A sender has one batch in flight, and retries it unchanged.
 *
 * @param sender chosen at random at each start
 * @param sequence higher than that of the sender's earlier batches
 */
public record CommandBatch(long sender, long sequence, List<ShardCommand> commands, List<String> traces) {

    /** Returns whether the batch must go through the log. */
    public boolean needsEntry() {
        return commands.stream().anyMatch(ShardCommand::needsEntry);
    }

    public int weight() {
        int weight = 32 + 3 * StepRules.TRACE_CHARS_MAX * traces.size();
        for (ShardCommand command : commands) {
            weight += command.weight();
        }
        return weight;
    }
}
