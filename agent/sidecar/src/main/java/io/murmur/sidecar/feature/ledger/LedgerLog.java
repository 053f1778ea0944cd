package io.murmur.sidecar.feature.ledger;

import io.murmur.config.Config;
import io.murmur.ledger.api.LedgerEvent;
import java.util.logging.Level;
import java.util.logging.Logger;

/** Logs the ledger's events. Its troubles are logged with the agent's other troubles. */
final class LedgerLog {
    private static final Logger LOG = Logger.getLogger("io.murmur.sidecar.ledger.LedgerLog");

    /** A strong reference, because the JDK forgets the level of a logger that is garbage collected. */
    private static final Logger RATIS = Logger.getLogger("org.apache.ratis");

    private LedgerLog() {}

    /** Enables the Ratis log only at debug level, because it logs every failed heartbeat with a stack trace. */
    static void configure(Config.Log settings) {
        Level wanted = settings.level() == Config.LogLevel.DEBUG ? Level.INFO : Level.OFF;
        if (!wanted.equals(RATIS.getLevel())) {
            RATIS.setLevel(wanted);
        }
    }

    static void log(LedgerEvent event) {
        switch (event) {
            case LedgerEvent.Joined it -> LOG.info("this agent has joined the ledger " + it.ledger());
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
