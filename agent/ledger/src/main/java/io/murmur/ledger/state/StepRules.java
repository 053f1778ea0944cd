package io.murmur.ledger.state;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.murmur.ledger.api.LedgerException;
import io.murmur.ledger.api.LedgerLimits;
import io.murmur.ledger.api.LedgerStep;
import io.murmur.ledger.api.LedgerValue;
import io.murmur.protocol.wire.Bytes;
import java.util.List;
import java.util.Optional;

/** Validates steps, and names what they access. Lock and partition names start with NUL, which no key contains. */
public final class StepRules {
    public static final int TRACE_CHARS_MAX = 128;

    private StepRules() {}

    public static void check(List<LedgerStep> steps) {
        require(
                !steps.isEmpty() && steps.size() <= LedgerLimits.STEPS_MAX,
                "a transaction has 1 to " + LedgerLimits.STEPS_MAX + " steps");
        for (LedgerStep step : steps) {
            checkKey(step.key());
            checkValue(payload(step));
        }
        checkWeight(weight(steps));
    }

    public static void checkKey(String key) {
        require(!key.isEmpty(), "a key is not empty");
        checkPrefix(key);
    }

    /** Validates a key or a state machine record from a backup. */
    public static void checkRow(LedgerValue row) {
        require(row.version() > 0, "a row has a version");
        checkValue(row.value());
        List<String> parts = row.key().startsWith("\0m") ? List.of(row.key().split("\0", -1)) : List.of();
        (parts.size() == 4 ? parts.subList(1, 4) : List.of(row.key())).forEach(StepRules::checkKey);
    }

    /** Returns how many bytes a row counts towards a shard's capacity. */
    public static long storedBytes(LedgerValue row) {
        return ShardRows.weight(row);
    }

    public static void checkPrefix(String prefix) {
        if (prefix.length() <= LedgerLimits.KEY_BYTES_MAX && isAsciiWithoutNul(prefix)) {
            return;
        }
        byte[] bytes = prefix.getBytes(UTF_8);
        require(
                bytes.length <= LedgerLimits.KEY_BYTES_MAX,
                "a key has at most " + LedgerLimits.KEY_BYTES_MAX + " bytes");
        require(prefix.indexOf(0) < 0 && new String(bytes, UTF_8).equals(prefix), "a key is Unicode text without NUL");
    }

    private static boolean isAsciiWithoutNul(String text) {
        for (int i = 0; i < text.length(); i++) {
            char next = text.charAt(i);
            if (next == 0 || next > 0x7F) {
                return false;
            }
        }
        return true;
    }

    static void checkValue(Bytes value) {
        require(
                value.length() <= LedgerLimits.VALUE_BYTES_MAX,
                "a value has at most " + LedgerLimits.VALUE_BYTES_MAX + " bytes");
    }

    public static void checkWeight(long bytes) {
        require(
                bytes <= LedgerLimits.TRANSACTION_BYTES_MAX,
                "a transaction carries, reads or writes at most " + LedgerLimits.TRANSACTION_BYTES_MAX + " bytes");
    }

    /** Fails a request as {@code INVALID} unless a condition holds. */
    public static void require(boolean condition, String message) {
        if (!condition) {
            throw new LedgerException(LedgerException.Reason.INVALID, message);
        }
    }

    public static boolean mayWrite(LedgerStep step) {
        return switch (step) {
            case LedgerStep.Put _, LedgerStep.Delete _, LedgerStep.Add _, LedgerStep.Call _ -> true;
            case LedgerStep.Get _, LedgerStep.ExpectVersion _, LedgerStep.ExpectValue _, LedgerStep.ExpectLock _ ->
                false;
        };
    }

    /** Returns the name under which a lock is reserved, and appears in the change feed. */
    public static String lockSubject(String name) {
        return "\0l" + name + "\0";
    }

    /** The inverse of {@link #lockSubject}. */
    static Optional<String> lockName(String subject) {
        return subject.startsWith("\0l") && subject.endsWith("\0")
                ? Optional.of(subject.substring(2, subject.length() - 1))
                : Optional.empty();
    }

    /** Returns what a prepared transaction reserves for a step. For a partition, this is the prefix of its records. */
    static String subject(LedgerStep step) {
        return switch (step) {
            case LedgerStep.Call call -> "\0m" + call.machine() + "\0" + call.key() + "\0";
            case LedgerStep.ExpectLock lock -> lockSubject(lock.key());
            default -> step.key();
        };
    }

    public static boolean isKey(String subject) {
        return subject.charAt(0) != 0;
    }

    /** The empty prefix matches all keys, but no lock or record. */
    static boolean matches(String subject, String prefix) {
        return prefix.isEmpty() ? isKey(subject) : subject.startsWith(prefix);
    }

    static int weight(List<LedgerStep> steps) {
        int weight = 0;
        for (LedgerStep step : steps) {
            weight += 20 + 3 * subject(step).length() + payload(step).length();
        }
        return weight;
    }

    private static Bytes payload(LedgerStep step) {
        return switch (step) {
            case LedgerStep.Put put -> put.value();
            case LedgerStep.ExpectValue expect -> expect.value();
            case LedgerStep.Call call -> call.command();
            default -> Bytes.NONE;
        };
    }
}
