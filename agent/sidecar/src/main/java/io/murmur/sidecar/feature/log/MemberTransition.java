package io.murmur.sidecar.feature.log;

import io.murmur.protocol.host.Event.MemberChanged;
import io.murmur.protocol.roster.Status;
import java.lang.System.Logger.Level;
import org.jspecify.annotations.Nullable;

/** A change of a member's status, with its log message in the singular and plural. {@code {0}} stands for the names. */
enum MemberTransition {
    DISCOVERED(Level.INFO, "this agent joined the swarm of {0}", "this agent joined the swarm of {0}"),
    JOINED(Level.INFO, "{0} joined", "{0} joined"),
    SUSPECTED(Level.DEBUG, "{0} is suspect", "{0} are suspect"),
    REFUTED(Level.DEBUG, "{0} is alive", "{0} are alive"),
    DEAD(Level.WARNING, "{0} is dead", "{0} are dead"),
    ENDED(Level.INFO, "{0} ended without leaving", "{0} ended without leaving"),
    LEFT(Level.INFO, "{0} left", "{0} left"),
    RETURNED(Level.INFO, "{0} is back", "{0} are back");

    private final Level level;
    private final String singular;
    private final String plural;

    MemberTransition(Level level, String singular, String plural) {
        this.level = level;
        this.singular = singular;
        this.plural = plural;
    }

    static MemberTransition of(MemberChanged change) {
        @Nullable Status before = change.before();
        return switch (change.member().status()) {
            case SUSPECT -> SUSPECTED;
            case DEAD -> change.member().ephemeral() ? ENDED : DEAD;
            case LEFT -> LEFT;
            case ALIVE -> before == null ? JOINED : before.live() ? REFUTED : RETURNED;
        };
    }

    Level level() {
        return level;
    }

    String message(int count) {
        return count == 1 ? singular : plural;
    }
}
