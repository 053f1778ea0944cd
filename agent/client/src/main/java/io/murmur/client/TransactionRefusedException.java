package io.murmur.client;

/** Thrown when a step of a transaction fails, usually a condition. No step was applied. */
public final class TransactionRefusedException extends MurmurException {
    private static final long serialVersionUID = 1;

    private final int step;

    TransactionRefusedException(int step, String reason) {
        super(VersionConflictException.KIND, 0, "step " + step + " of the transaction failed: " + reason, null);
        this.step = step;
    }

    /** Returns the index of the step that failed, from 0. */
    public int step() {
        return step;
    }
}
