package io.murmur.sim.operation;

import io.murmur.sim.operation.OperationResult.Verdict;
import java.util.ArrayList;
import java.util.List;

/** Collects the differences between one answer and the truth. */
final class Judgement {
    private static final int FAULTS_MAX = 3;

    private final boolean whole;
    private final List<String> faults = new ArrayList<>();
    private boolean differs;
    private boolean repeats;

    /** Takes whether the answer is called whole. */
    Judgement(boolean whole) {
        this.whole = whole;
    }

    /**
     * Allows the answer to count too many. The halves of a splitting group may both list an agent, and a member without
     * a leader may list the dead.
     */
    void allowRepeats() {
        repeats = true;
    }

    /** Compares a count. Even a partial answer must not count too many. */
    void count(String what, int answered, Truth.Range truth) {
        differs |= answered != truth.exact();
        if ((answered > truth.most() && !repeats) || (whole && answered < truth.least())) {
            fault(answered + " " + what + " instead of " + truth.exact());
        }
    }

    /** Records that the answer lacks a live agent, which is a fault if it had to cover it. */
    void lacks(int agent, boolean certain) {
        differs = true;
        if (whole && certain) {
            fault("lacks agent " + agent);
        }
    }

    /** Records that the answer lists an agent that does not belong there, which may have been true recently. */
    void lists(int agent, boolean possible) {
        differs = true;
        if (!possible && !repeats) {
            fault("lists agent " + agent + ", which is dead or does not match");
        }
    }

    /** Records whether the answer equals the truth in some respect, and whether it may have done so recently. */
    void compare(boolean exact, boolean possible, String otherwise) {
        differs |= !exact;
        if (!possible && !repeats) {
            fault(otherwise);
        }
    }

    /** Records a fault unless a condition holds. */
    void require(boolean condition, String otherwise) {
        differs |= !condition;
        if (!condition) {
            fault(otherwise);
        }
    }

    boolean isWhole() {
        return whole;
    }

    private void fault(String what) {
        if (faults.size() < FAULTS_MAX) {
            faults.add(what);
        }
    }

    Verdict verdict() {
        if (!faults.isEmpty()) {
            return Verdict.WRONG;
        }
        return !whole ? Verdict.PARTIAL : differs ? Verdict.STALE : Verdict.EXACT;
    }

    /** Returns the first faults as the end of a sentence, or the empty string. */
    String faults() {
        return faults.isEmpty() ? "" : "; but " + String.join(", ", faults);
    }
}
