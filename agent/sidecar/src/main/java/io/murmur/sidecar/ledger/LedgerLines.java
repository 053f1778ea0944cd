package io.murmur.sidecar.ledger;

import io.murmur.config.Config;
import io.murmur.ledger.api.LedgerEvent;
import java.util.logging.Level;
import java.util.logging.Logger;

/** What the log says of the ledger. Its troubles are logged like the agent's others. */
final class LedgerLines {
    private static final Logger LOG = Logger.getLogger(LedgerLines.class.getName());

    /** The field keeps it alive, because the JDK forgets the level of a logger without references. */
    private static final Logger RATIS = Logger.getLogger("org.apache.ratis");

    private LedgerLines() {}

    /** Ratis logs every failed heartbeat with a stack trace, so it is heard only for debugging. */
    static void follow(Config.Log settings) {
        Level wanted = settings.level() == Config.LogLevel.DEBUG ? Level.INFO : Level.OFF;
        if (!wanted.equals(RATIS.getLevel())) {
            RATIS.setLevel(wanted);
        }
    }

    static void log(LedgerEvent event) {
        switch (event) {
            case LedgerEvent.Joined it -> LOG.info("this agent is in the ledger " + it.ledger());
            case LedgerEvent.LeaderChanged it ->
                LOG.info(it.leader() + " leads shard " + it.shard() + " in term " + it.term());
            case LedgerEvent.Moved it ->
                LOG.info("a replica of shard " + it.shard() + " has moved from " + it.from() + " to " + it.to());
            case LedgerEvent.SnapshotInstalled it ->
                LOG.info("shard " + it.shard() + " has received a snapshot of " + it.bytes() + " bytes");
            case LedgerEvent.SnapshotTaken it ->
                LOG.fine("shard " + it.shard() + " has written a snapshot of " + it.bytes() + " bytes");
            case LedgerEvent.Recovered it ->
                LOG.info("shard " + it.shard() + " has " + (it.committed() ? "committed" : "aborted")
                        + " a transaction that its agent left open");
            case LedgerEvent.Repaired it -> LOG.warning("shard " + it.shard() + ": " + it.message());
            case LedgerEvent.Healed it ->
                LOG.info("shard " + it.shard() + ": the replica has received the entries that it had lost");
            case LedgerEvent.Committed _, LedgerEvent.Applied _, LedgerEvent.Rooted _, LedgerEvent.Troubled _ -> {}
        }
    }
}
