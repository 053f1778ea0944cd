import io.murmur.ledger.api.LedgerMachine;
import io.murmur.ledger.api.PartitionRecords;
import io.murmur.protocol.wire.Bytes;

/** A user-defined state machine, which the package test compiles against the installed jar. */
public final class Echo implements LedgerMachine {
    @Override
    public String name() {
        return "echo";
    }

    @Override
    public Bytes apply(Bytes command, PartitionRecords records) {
        records.put("last", command);
        return command;
    }
}
