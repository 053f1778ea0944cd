package io.murmur.sidecar.host.node;

import io.murmur.config.Capacity;
import io.murmur.protocol.host.Event;
import io.murmur.protocol.host.Event.IgnoreReason;
import io.murmur.protocol.host.WriteRejection;
import io.murmur.protocol.state.Limits;
import io.murmur.protocol.state.State;
import io.murmur.sidecar.os.health.Trouble;
import io.murmur.sidecar.os.health.Troubles;
import java.util.function.DoubleSupplier;
import org.jspecify.annotations.Nullable;

/** Raises {@link Trouble#MEMORY} while an agent rejects writes for lack of capacity, or soon will. */
public final class MemoryTrouble implements Observer {
    /** How the reason begins if only large values lack room. */
    public static final String LARGE_VALUES = "the store of large values is ";

    /** A sweep reads all entries, so a store that stays full is swept only at every few checks. */
    private static final int SWEEP_CHECKS = 5;

    private final Troubles troubles;
    private volatile boolean rejected;

    /** The fill at the last rejection, or NaN once there is more room than then. */
    private volatile double rejectedFill = Double.NaN;

    /** Null until the first check, because observers exist before their node. */
    private volatile @Nullable DoubleSupplier currentFill;

    /** The size of the large values after the last check's sweep. */
    private long sweptBytes;

    private int checksSinceSweep;

    public MemoryTrouble(Troubles troubles) {
        this.troubles = troubles;
    }

    @Override
    public void event(Event event) {
        if ((event instanceof Event.WriteRejected(WriteRejection reason) && reason == WriteRejection.FULL)
                || (event instanceof Event.EntryIgnored ignored && ignored.reason() == IgnoreReason.FULL)) {
            rejected = true;
            DoubleSupplier fill = currentFill; // a deletion may follow before the next check
            rejectedFill = fill == null ? Double.NaN : fill.getAsDouble();
        }
    }

    /** Raises the trouble above 15/16 of a limit or after a rejection, and clears it at 14/16. Called periodically. */
    public void check(Node node) {
        View view = node.view();
        MemoryBudget budget = node.budget();
        DoubleSupplier current =
                () -> Math.max(budget.fill(), node.view().home().fill());
        currentFill = current;
        double fill = current.getAsDouble();
        boolean refuses = rejected || view.isIncomplete();
        if (rejected && Double.isNaN(rejectedFill)) {
            rejectedFill = fill;
        } else if (fill < rejectedFill) {
            rejectedFill = Double.NaN;
        }
        rejected = false;
        String reason = troubles.reason(Trouble.MEMORY);
        boolean ofValues = reason.startsWith(LARGE_VALUES);
        if (refuses || fill > (reason.isEmpty() || ofValues ? 15 : 14) / 16.0) {
            boolean full = refuses || fill >= rejectedFill || fill > 1;
            String state = full ? "the agent is full: it rejects writes; " : "the agent is nearly full; ";
            troubles.raise(Trouble.MEMORY, state + budget.advice() + ", or raise " + reachedLimit(view, budget));
        } else {
            rejectedFill = Double.NaN;
            checkLargeValues(node, ofValues ? 14 : 15);
        }
    }

    private void checkLargeValues(Node node, int sixteenths) {
        MemoryBudget budget = node.budget();
        long limit = budget.contentBytesMax();
        long threshold = limit / 16 * sixteenths;
        if (budget.contentBytes() > threshold
                && (budget.contentBytes() != sweptBytes || ++checksSinceSweep >= SWEEP_CHECKS)) {
            checksSinceSweep = 0;
            node.sweep().join(); // replaced values take no room that a write could not have
            sweptBytes = budget.contentBytes();
        }
        long bytes = budget.contentBytes();
        if (bytes <= threshold) {
            troubles.clear(Trouble.MEMORY, "the agent is no longer full");
            return;
        }
        troubles.raise(
                Trouble.MEMORY,
                LARGE_VALUES + (bytes < limit ? "nearly full" : "full") + ", at a limit of " + Capacity.size(limit)
                        + "; delete large values, or raise "
                        + (limit < budget.heap().contentBytes()
                                ? "the swarm's capacity for them: see `murmur capacity`"
                                : "this agent's heap (-Xmx) and limits.contents"));
    }

    private static String reachedLimit(View view, MemoryBudget budget) {
        State state = view.state();
        Limits limits = budget.writable();
        if (state.size() > limits.entriesMax() * 15L / 16) {
            return "its limits: limits.entries is " + limits.entriesMax();
        }
        if (state.bytes() > limits.stateBytesMax() * 15L / 16) {
            return "its limits: limits.state is " + limits.stateBytesMax() + " bytes";
        }
        Capacity swarm = budget.swarm();
        // A larger capacity helps neither a small agent, nor one that lacks entries or is full of its own.
        return swarm == null
                        || budget.heap().holds().isBelow(swarm)
                        || view.isIncomplete()
                        || view.home().fill() > 14 / 16.0
                ? "its limits: " + budget.heap()
                : "the swarm's capacity of " + swarm + ", with the heaps that it needs: see `murmur capacity`";
    }
}
