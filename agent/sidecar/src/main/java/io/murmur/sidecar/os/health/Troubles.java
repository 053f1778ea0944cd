package io.murmur.sidecar.os.health;

import java.lang.System.Logger;
import java.util.Collection;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/**
 * An agent's active troubles. Each is logged once when it is raised and once when it is cleared, however often it is
 * reported in between. Thread-safe.
 */
public final class Troubles {
    private static final Logger LOG = System.getLogger("io.murmur.sidecar.health.Troubles");

    /** An agent that is not admitted would have these too, and their remedies would mislead. */
    private static final List<Trouble> EFFECTS_OF_REFUSAL =
            List.of(Trouble.SEEDS, Trouble.ISOLATED, Trouble.LOST, Trouble.TREE);

    private final Map<Trouble, Report> active = new EnumMap<>(Trouble.class);
    private volatile Listener listener = (report, raised) -> {};

    /**
     * An active trouble.
     *
     * @param reason one sentence for operators: what is wrong and how to fix it
     */
    public record Report(Trouble trouble, String reason) {}

    /** Called on the reporting thread when a trouble is raised or cleared. */
    @FunctionalInterface
    public interface Listener {
        void changed(Report report, boolean raised);
    }

    /** Sets the only listener. */
    public void listen(Listener next) {
        listener = next;
    }

    /** Raises a trouble. If it is already active, only its reason is updated. */
    public void raise(Trouble trouble, String reason) {
        boolean raised;
        synchronized (active) {
            if (EFFECTS_OF_REFUSAL.contains(trouble) && active.containsKey(Trouble.ADMISSION)) {
                return;
            }
            raised = active.put(trouble, new Report(trouble, reason)) == null;
        }
        if (raised) {
            logger(trouble).log(Logger.Level.WARNING, reason);
            listener.changed(new Report(trouble, reason), true);
            if (trouble == Trouble.ADMISSION) {
                EFFECTS_OF_REFUSAL.forEach(effect -> clear(effect, "the agent cannot join until it is admitted"));
            }
        }
    }

    /** Clears a trouble and logs the message. Does nothing if the trouble is not active. */
    public void clear(Trouble trouble, String message) {
        boolean cleared;
        synchronized (active) {
            cleared = active.remove(trouble) != null;
        }
        if (cleared) {
            logger(trouble).log(Logger.Level.INFO, message);
            listener.changed(new Report(trouble, message), false);
        }
    }

    /** Log filters know isolation by a logger of its own. */
    private static Logger logger(Trouble trouble) {
        return trouble == Trouble.ISOLATED ? System.getLogger("io.murmur.sidecar.log.CutOffWatch") : LOG;
    }

    /** Returns the reason for a trouble, or an empty string if it is not active. */
    public String reason(Trouble trouble) {
        synchronized (active) {
            Report report = active.get(trouble);
            return report == null ? "" : report.reason();
        }
    }

    /** Returns the active troubles, in the order of {@link Trouble}. */
    public Collection<Report> active() {
        synchronized (active) {
            return List.copyOf(active.values());
        }
    }

    /** Returns whether the agent can serve its application despite its active troubles. */
    public boolean ready() {
        return active().stream().allMatch(report -> report.trouble().ready());
    }
}
