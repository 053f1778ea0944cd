package io.murmur.telemetry.metric;

import io.murmur.protocol.host.Event;
import io.murmur.protocol.host.Refusal;
import io.murmur.protocol.wire.Malformed;
import io.murmur.schema.MurmurMetrics;
import io.murmur.schema.Signal;
import io.murmur.telemetry.vocabulary.Loss;
import io.murmur.telemetry.vocabulary.Series;
import io.opentelemetry.api.common.Attributes;
import java.util.ArrayList;
import java.util.List;

/**
 * The layout of what a {@link Tally} counts. Each series of each counter has one cell. A constant is the first cell of
 * its metric. If the {@link Series} follow the constants of a kernel's enumeration, the ordinal is added.
 */
public final class Cells {
    private static final List<Family> LAID_OUT = new ArrayList<>();

    static final int ROUNDS = lay(MurmurMetrics.GOSSIP_ROUNDS, Series.PLAIN);
    static final int CONTACTS = lay(MurmurMetrics.GOSSIP_CONTACTS, Series.PLAIN);
    static final int NEWS = lay(MurmurMetrics.GOSSIP_NEWS, Series.PLAIN);
    static final int EXCHANGES = lay(MurmurMetrics.GOSSIP_EXCHANGES, Series.EXCHANGES);
    static final int EXCHANGES_UNANSWERED = EXCHANGES + Event.Agreement.values().length;
    static final int ANSWERS = lay(MurmurMetrics.GOSSIP_ANSWERS, Series.AGREEMENTS);
    static final int REPAIRS = lay(MurmurMetrics.GOSSIP_REPAIRS, Series.PLAIN);
    static final int WRITES =
            lay(MurmurMetrics.STATE_WRITES, Series.concat(Series.PLAIN, Series.errors(Refusal.values())));
    static final int WRITES_REFUSED = WRITES + 1;
    static final int MERGES = lay(MurmurMetrics.STATE_MERGES, Series.MERGES);
    static final int MERGES_IGNORED = MERGES + 1;
    static final int COLLECTIONS = lay(MurmurMetrics.STATE_COLLECTIONS, Series.PLAIN);
    static final int COLLECTED = lay(MurmurMetrics.STATE_COLLECTED, Series.PLAIN);
    static final int FETCHES = lay(MurmurMetrics.CONTENT_FETCHES, Series.FETCHES);
    static final int FETCHES_MISSING = FETCHES + 1;
    static final int FETCHED_BYTES = lay(MurmurMetrics.CONTENT_IO, Series.PLAIN);
    static final int PROBES = lay(MurmurMetrics.PROBES, Series.PROBES);
    static final int MEMBER_CHANGES = lay(MurmurMetrics.MEMBERSHIP_CHANGES, Series.MEMBERS);
    static final int REMOVALS = lay(MurmurMetrics.MEMBERSHIP_REMOVALS, Series.PLAIN);
    static final int REFUTATIONS = lay(MurmurMetrics.MEMBERSHIP_REFUTATIONS, Series.PLAIN);
    static final int TWINS = lay(MurmurMetrics.AGENT_TWINS, Series.PLAIN);
    static final int TRANSITIONS = lay(MurmurMetrics.AGENT_TRANSITIONS, Series.TRANSITIONS);
    static final int AWARENESS_CHANGES = lay(MurmurMetrics.AGENT_AWARENESS_CHANGES, Series.PLAIN);
    static final int CLOCK_CHANGES = lay(MurmurMetrics.CLOCK_CHANGES, Series.CLOCK_CHANGES);
    static final int THROTTLES = lay(MurmurMetrics.NETWORK_THROTTLES, Series.PLAIN);
    static final int WIRE_REFUSALS = lay(MurmurMetrics.WIRE_REFUSALS, Series.errors(Malformed.values()));
    static final int STEPS = lay(MurmurMetrics.ELECTION_STEPS, Series.STEPS);
    static final int RESIGNATIONS = lay(MurmurMetrics.LEADER_RESIGNATIONS, Series.RESIGNATIONS);
    static final int CHANGES = lay(MurmurMetrics.HIERARCHY_CHANGES, Series.CHANGES);
    static final int REFUSALS = lay(MurmurMetrics.HIERARCHY_REFUSALS, Series.REFUSALS);
    static final int COUNTS = lay(MurmurMetrics.HIERARCHY_COUNTS, Series.COUNTS);
    static final int JOBS = lay(MurmurMetrics.MULTICAST_JOBS, Series.PLAIN);
    static final int JOB_ENTRIES = lay(MurmurMetrics.MULTICAST_ENTRIES, Series.PLAIN);
    static final int ABANDONMENTS = lay(MurmurMetrics.MULTICAST_ABANDONMENTS, Series.PLAIN);
    static final int ANNOUNCEMENTS = lay(MurmurMetrics.MULTICAST_ANNOUNCEMENTS, Series.PLAIN);
    public static final int CONTEXTS = lay(MurmurMetrics.TRACE_CONTEXTS, Series.CONTEXTS);
    static final int RESULTS = layForVoters(MurmurMetrics.QUESTION_RESULTS, Series.RESULTS);
    static final int VOTES = layForVoters(MurmurMetrics.QUESTION_VOTES, Series.PLAIN);
    static final int FAILED_ROUNDS = layForVoters(MurmurMetrics.DECISION_FAILED_ROUNDS, Series.PLAIN);
    static final int CONTRADICTIONS = layForVoters(MurmurMetrics.DECISION_CONTRADICTIONS, Series.PLAIN);
    static final int DECISION_REFUSALS = layForVoters(MurmurMetrics.DECISION_REFUSALS, Series.DECISION_REFUSALS);
    static final int SENT = lay(MurmurMetrics.NETWORK_DATAGRAMS, Series.DATAGRAMS);
    static final int UNSENT = SENT + 1;
    static final int RECEIVED = UNSENT + Loss.values().length;
    static final int DROPPED = RECEIVED + 1;
    static final int SENT_BYTES = lay(MurmurMetrics.NETWORK_IO, Series.DIRECTIONS);
    static final int RECEIVED_BYTES = SENT_BYTES + 1;

    /** All metrics, in the order of their cells. */
    static final List<Family> FAMILIES = List.copyOf(LAID_OUT);

    /** How many cells there are. */
    public static final int COUNT = FAMILIES.getLast().end();

    private Cells() {}

    /**
     * A metric and its cells.
     *
     * @param first the cell of the first series
     * @param isOfDecisions whether it is told only by agents that know of voters
     */
    record Family(Signal.Metric metric, int first, List<Attributes> series, boolean isOfDecisions) {
        /** The cell after the last one. */
        int end() {
            return first + series.size();
        }
    }

    private static int lay(Signal.Metric metric, List<Attributes> series) {
        return lay(metric, series, false);
    }

    private static int layForVoters(Signal.Metric metric, List<Attributes> series) {
        return lay(metric, series, true);
    }

    private static int lay(Signal.Metric metric, List<Attributes> series, boolean isOfDecisions) {
        int first = LAID_OUT.isEmpty() ? 0 : LAID_OUT.getLast().end();
        LAID_OUT.add(new Family(metric, first, series, isOfDecisions));
        return first;
    }
}
