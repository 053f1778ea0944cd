package io.murmur.ledger.backup;

import io.murmur.ledger.api.LedgerException;
import io.murmur.ledger.placement.Charter;
import io.murmur.ledger.state.ShardAnswer;

/** Streams a backup from the leaders, one frame at a time. Not thread-safe. */
public final class BackupSource implements AutoCloseable {
    private final LedgerCut cut;
    private final Charter charter;
    private final BackupEncoder encoder = new BackupEncoder();
    private final long epochMillis = System.currentTimeMillis();
    private int shard = -1;
    private String after = "";
    private boolean ended;

    BackupSource(LedgerCut cut, Charter charter) {
        this.cut = cut;
        this.charter = charter;
    }

    public boolean hasNext() {
        return !ended;
    }

    /** Returns the next bytes of the file. If a shard fails, the file ends with the reason and without a checksum. */
    public byte[] next() {
        BackupFrame frame;
        try {
            frame = nextFrame();
        } catch (LedgerException e) {
            frame = new BackupFrame.Aborted(e.getMessage());
        }
        ended = frame instanceof BackupFrame.End || frame instanceof BackupFrame.Aborted;
        return encoder.encode(frame);
    }

    private BackupFrame nextFrame() {
        if (shard < 0) {
            shard = 0;
            return new BackupFrame.Origin(charter.ledger(), charter.shards(), epochMillis);
        }
        if (shard == charter.shards()) {
            return new BackupFrame.End(cut.counter());
        }
        ShardAnswer.Scanned page = cut.page(shard, after, Integer.MAX_VALUE, BackupEncoder.ROWS_BYTES);
        after = page.more() ? page.values().getLast().key() : "";
        shard += page.more() ? 0 : 1;
        return new BackupFrame.Rows(page.values());
    }

    @Override
    public void close() {
        cut.close();
    }
}
