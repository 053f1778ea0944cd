package io.murmur.telemetry.vocabulary;

import io.murmur.protocol.host.Event;
import io.murmur.protocol.host.Lifecycle;
import io.murmur.protocol.roster.Status;
import io.murmur.schema.MurmurAttributes.AgentState;
import io.murmur.schema.MurmurAttributes.ClockChange;
import io.murmur.schema.MurmurAttributes.ExchangeAgreement;
import io.murmur.schema.MurmurAttributes.ExchangeOutcome;
import io.murmur.schema.MurmurAttributes.MemberPreviousState;
import io.murmur.schema.MurmurAttributes.MemberState;
import io.murmur.schema.MurmurAttributes.ProbeOutcome;
import io.murmur.schema.MurmurAttributes.StateMergeOutcome;
import java.util.HexFormat;
import java.util.Locale;

/** Maps the enums of the gossip kernel to the registry's attribute values. */
public final class Vocabulary {
    private Vocabulary() {}

    static AgentState of(Lifecycle lifecycle) {
        return switch (lifecycle) {
            case NEW -> AgentState.NEW;
            case JOINING -> AgentState.JOINING;
            case READY -> AgentState.READY;
            case SILENT -> AgentState.SILENT;
            case LEAVING -> AgentState.LEAVING;
            case LEFT -> AgentState.LEFT;
        };
    }

    static MemberState of(Status status) {
        return switch (status) {
            case ALIVE -> MemberState.ALIVE;
            case SUSPECT -> MemberState.SUSPECT;
            case DEAD -> MemberState.DEAD;
            case LEFT -> MemberState.LEFT;
        };
    }

    static MemberPreviousState before(Status status) {
        return switch (status) {
            case ALIVE -> MemberPreviousState.ALIVE;
            case SUSPECT -> MemberPreviousState.SUSPECT;
            case DEAD -> MemberPreviousState.DEAD;
            case LEFT -> MemberPreviousState.LEFT;
        };
    }

    public static ExchangeAgreement of(Event.Agreement agreement) {
        return switch (agreement) {
            case SAME -> ExchangeAgreement.SAME;
            case DIFFERENT -> ExchangeAgreement.DIFFERENT;
        };
    }

    public static ExchangeOutcome outcome(Event.Agreement agreement) {
        return switch (agreement) {
            case SAME -> ExchangeOutcome.SAME;
            case DIFFERENT -> ExchangeOutcome.DIFFERENT;
        };
    }

    public static StateMergeOutcome of(Event.IgnoreReason reason) {
        return switch (reason) {
            case DUPLICATE -> StateMergeOutcome.DUPLICATE;
            case STALE -> StateMergeOutcome.STALE;
            case BEHIND_WATERMARK -> StateMergeOutcome.BEHIND_WATERMARK;
            case AHEAD_OF_TIME -> StateMergeOutcome.AHEAD_OF_TIME;
            case FORGED -> StateMergeOutcome.FORGED;
            case TOO_LARGE -> StateMergeOutcome.TOO_LARGE;
            case FULL -> StateMergeOutcome.FULL;
            case OUT_OF_SCOPE -> StateMergeOutcome.OUT_OF_SCOPE;
        };
    }

    public static ProbeOutcome of(Event.ProbeOutcome outcome) {
        return switch (outcome) {
            case DIRECT -> ProbeOutcome.DIRECT;
            case INDIRECT -> ProbeOutcome.INDIRECT;
            case FAILED -> ProbeOutcome.FAILED;
        };
    }

    static ClockChange of(Event.ClockChange change) {
        return switch (change) {
            case SLEPT -> ClockChange.SLEPT;
            case SET -> ClockChange.SET;
            case DIFFERS -> ClockChange.DIFFERS;
            case AGREES -> ClockChange.AGREES;
        };
    }

    /** Returns the {@code error.type} of a reason: its name in lower case. */
    public static String error(Enum<?> reason) {
        return reason.name().toLowerCase(Locale.ROOT);
    }

    /**
     * Formats a zone. An empty zone becomes "-", because Prometheus drops empty labels and dashboards could not select
     * it.
     */
    public static String zone(String label) {
        return label.isEmpty() ? "-" : label;
    }

    /** Formats an id as 16 hexadecimal digits. */
    public static String id(long id) {
        return HexFormat.of().toHexDigits(id);
    }
}
