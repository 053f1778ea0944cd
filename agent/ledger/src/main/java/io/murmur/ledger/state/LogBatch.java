package io.murmur.ledger.state;

import io.murmur.ledger.format.RecordFormat;
import java.util.ArrayList;
import java.util.List;

/**
 * One entry of a shard's log.
 *
 * @param id lets the leader recognise its own batch
 * @param term the term in which the leader read its clock
 * @param stampMillis the leader's monotonic clock; only differences within a term are meaningful
 */
public record LogBatch(long id, long term, long stampMillis, List<CommandBatch> batches) {
    public static final RecordFormat<LogBatch> FORMAT = new RecordFormat<>(LogBatch.class);

    public List<String> traces() {
        List<String> traces = new ArrayList<>();
        batches.forEach(batch -> traces.addAll(batch.traces()));
        return traces;
    }
}
