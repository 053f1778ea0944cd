package io.murmur.telemetry.metric;

import io.murmur.protocol.host.Event;
import io.murmur.protocol.host.Refusal;
import io.murmur.protocol.host.WriteRejection;
import io.murmur.protocol.wire.Malformed;
import io.murmur.schema.MurmurMetrics;
import io.murmur.schema.Signal;
import io.murmur.telemetry.vocabulary.Loss;
import io.murmur.telemetry.vocabulary.Series;
import io.opentelemetry.api.common.Attributes;
import java.util.ArrayList;
import java.util.List;

/**
 * The layout of {@link EventCounts}: one cell for each series of each counter. A constant is the index of its metric's
 * first cell. Where the {@link Series} follow an enum, callers add the ordinal.
 */
public final class Cells {
    private static final List<Family> ALLOCATED = new ArrayList<>();

    static final int ROUNDS = allocate(MurmurMetrics.GOSSIP_ROUNDS, Series.PLAIN);
    static final int CONTACTS = allocate(MurmurMetrics.GOSSIP_CONTACTS, Series.PLAIN);
    static final int NEWS = allocate(MurmurMetrics.GOSSIP_NEWS, Series.PLAIN);
    static final int EXCHANGES = allocate(MurmurMetrics.GOSSIP_EXCHANGES, Series.EXCHANGES);
    static final int EXCHANGES_UNANSWERED = EXCHANGES + Event.Agreement.values().length;
    static final int ANSWERS = allocate(MurmurMetrics.GOSSIP_ANSWERS, Series.AGREEMENTS);
    static final int REPAIRS = allocate(MurmurMetrics.GOSSIP_REPAIRS, Series.PLAIN);
    static final int WRITES =
            allocate(MurmurMetrics.STATE_WRITES, Series.concat(Series.PLAIN, Series.errors(WriteRejection.values())));
    static final int WRITES_REFUSED = WRITES + 1;
    static final int MERGES = allocate(MurmurMetrics.STATE_MERGES, Series.MERGES);
    static final int MERGES_IGNORED = MERGES + 1;
    static final int COLLECTIONS = allocate(MurmurMetrics.STATE_COLLECTIONS, Series.PLAIN);
    static final int COLLECTED = allocate(MurmurMetrics.STATE_COLLECTED, Series.PLAIN);
    static final int RESCUED = allocate(MurmurMetrics.STATE_RESCUED, Series.PLAIN, Presence.ONCE_COUNTED);
    static final int DISCARDED = allocate(MurmurMetrics.STATE_DISCARDED, Series.PLAIN, Presence.ONCE_COUNTED);
    static final int FETCHES = allocate(MurmurMetrics.CONTENT_FETCHES, Series.FETCHES);
    static final int FETCHES_MISSING = FETCHES + 1;
    static final int FETCHED_BYTES = allocate(MurmurMetrics.CONTENT_IO, Series.PLAIN);
    static final int PROBES = allocate(MurmurMetrics.PROBES, Series.PROBES);
    static final int MEMBER_CHANGES = allocate(MurmurMetrics.MEMBERSHIP_CHANGES, Series.MEMBERS);
    static final int REMOVALS = allocate(MurmurMetrics.MEMBERSHIP_REMOVALS, Series.PLAIN);
    static final int REFUTATIONS = allocate(MurmurMetrics.MEMBERSHIP_REFUTATIONS, Series.PLAIN);
    static final int TWINS = allocate(MurmurMetrics.AGENT_TWINS, Series.PLAIN);
    static final int TRANSITIONS = allocate(MurmurMetrics.AGENT_TRANSITIONS, Series.TRANSITIONS);
    static final int AWARENESS_CHANGES = allocate(MurmurMetrics.AGENT_AWARENESS_CHANGES, Series.PLAIN);
    static final int CLOCK_CHANGES = allocate(MurmurMetrics.CLOCK_CHANGES, Series.CLOCK_CHANGES);
    static final int THROTTLES = allocate(MurmurMetrics.NETWORK_THROTTLES, Series.PLAIN);
    static final int WIRE_REFUSALS = allocate(MurmurMetrics.WIRE_REFUSALS, Series.errors(Malformed.values()));
    static final int TRUST_REFUSALS =
            allocate(MurmurMetrics.TRUST_REFUSALS, Series.errors(Refusal.values()), Presence.ONCE_COUNTED);

    static final int STEPS = allocate(MurmurMetrics.ELECTION_STEPS, Series.STEPS);
    static final int RESIGNATIONS = allocate(MurmurMetrics.LEADER_RESIGNATIONS, Series.RESIGNATIONS);
    static final int CHANGES = allocate(MurmurMetrics.HIERARCHY_CHANGES, Series.CHANGES);
    static final int REFUSALS = allocate(MurmurMetrics.HIERARCHY_REFUSALS, Series.REFUSALS);
    static final int COUNTS = allocate(MurmurMetrics.HIERARCHY_COUNTS, Series.COUNTS);
    static final int GATHERS = allocate(MurmurMetrics.GATHERS, Series.GATHERS, Presence.ONCE_COUNTED);
    static final int LOOKUPS = allocate(MurmurMetrics.LOOKUPS, Series.LOOKUPS);
    static final int SUBSCRIPTIONS = allocate(MurmurMetrics.SUBSCRIPTION_CHANGES, Series.SUBSCRIPTIONS);
    static final int FACTS = allocate(MurmurMetrics.FACTS, Series.FACTS);
    static final int UNCONFIRMED = allocate(MurmurMetrics.HANDOVER_UNCONFIRMED, Series.PLAIN);
    static final int OWNERS_GONE = allocate(MurmurMetrics.OWNER_EXPIRATIONS, Series.PLAIN);
    static final int JOBS = allocate(MurmurMetrics.MULTICAST_JOBS, Series.PLAIN);
    static final int JOB_ENTRIES = allocate(MurmurMetrics.MULTICAST_ENTRIES, Series.PLAIN);
    static final int ABANDONMENTS = allocate(MurmurMetrics.MULTICAST_ABANDONMENTS, Series.PLAIN);
    static final int ANNOUNCEMENTS = allocate(MurmurMetrics.MULTICAST_ANNOUNCEMENTS, Series.PLAIN);
    public static final int CONTEXTS = allocate(MurmurMetrics.TRACE_CONTEXTS, Series.CONTEXTS);
    static final int RESULTS = allocateForVoters(MurmurMetrics.QUESTION_RESULTS, Series.RESULTS);
    static final int VOTES = allocateForVoters(MurmurMetrics.QUESTION_VOTES, Series.PLAIN);
    static final int FAILED_ROUNDS = allocateForVoters(MurmurMetrics.DECISION_FAILED_ROUNDS, Series.PLAIN);
    static final int CONTRADICTIONS = allocateForVoters(MurmurMetrics.DECISION_CONTRADICTIONS, Series.PLAIN);
    static final int COUNTERSIGNATURES =
            allocate(MurmurMetrics.DECISION_COUNTERSIGNATURES, Series.COUNTERSIGNATURES, Presence.ONCE_COUNTED);
    static final int DECISION_REFUSALS = allocateForVoters(MurmurMetrics.DECISION_REFUSALS, Series.DECISION_REFUSALS);
    static final int SENT = allocate(MurmurMetrics.NETWORK_DATAGRAMS, Series.DATAGRAMS);
    static final int UNSENT = SENT + 1;
    static final int RECEIVED = UNSENT + Loss.values().length;
    static final int DROPPED = RECEIVED + 1;
    static final int SENT_BYTES = allocate(MurmurMetrics.NETWORK_IO, Series.DIRECTIONS);
    static final int RECEIVED_BYTES = SENT_BYTES + 1;

    /** All counters, in cell order. */
    static final List<Family> FAMILIES = List.copyOf(ALLOCATED);

    /** The total number of cells. */
    public static final int COUNT = FAMILIES.getLast().end();

    private Cells() {}

    /** When the series of a counter are exported. */
    enum Presence {
        ALWAYS,
        /** Once the agent knows a voter set. */
        WITH_VOTERS,
        /** In the basic set, only those that are not zero, because most agents never count any. */
        ONCE_COUNTED
    }

    /**
     * A counter and its cells.
     *
     * @param first the cell of the first series
     */
    record Family(Signal.Metric metric, int first, List<Attributes> series, Presence presence) {
        /** Returns the index after the last cell. */
        int end() {
            return first + series.size();
        }
    }

    private static int allocate(Signal.Metric metric, List<Attributes> series) {
        return allocate(metric, series, Presence.ALWAYS);
    }

    private static int allocateForVoters(Signal.Metric metric, List<Attributes> series) {
        return allocate(metric, series, Presence.WITH_VOTERS);
    }

    private static int allocate(Signal.Metric metric, List<Attributes> series, Presence presence) {
        int first = ALLOCATED.isEmpty() ? 0 : ALLOCATED.getLast().end();
        ALLOCATED.add(new Family(metric, first, series, presence));
        return first;
    }
}
