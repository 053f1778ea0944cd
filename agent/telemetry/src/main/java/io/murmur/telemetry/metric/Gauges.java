package io.murmur.telemetry.metric;

import io.murmur.protocol.roster.Member;
import io.murmur.protocol.roster.Status;
import io.murmur.schema.MurmurAttributes;
import io.murmur.schema.MurmurAttributes.AgentTrouble;
import io.murmur.schema.MurmurMetrics;
import io.murmur.telemetry.vocabulary.Series;
import io.murmur.telemetry.vocabulary.Vocabulary;
import io.opentelemetry.api.common.Attributes;
import io.opentelemetry.api.metrics.BatchCallback;
import io.opentelemetry.api.metrics.Meter;
import io.opentelemetry.api.metrics.ObservableDoubleMeasurement;
import io.opentelemetry.api.metrics.ObservableLongMeasurement;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Gauges of one agent's state, membership view and troubles. They report nothing until the host sets their sources,
 * which a host of many agents never does.
 */
public final class Gauges implements AutoCloseable {
    /**
     * One for each member status, trouble, reported dead member and tree level, one for the leader, and nine plain
     * gauges.
     */
    public static final int SERIES =
            Series.MEMBERS.size() + Series.TROUBLES.size() + AgentSnapshot.DEAD_MAX + 1 + Series.LEVELS.size() + 9;

    private final ObservableLongMeasurement entries;
    private final ObservableLongMeasurement bytes;
    private final ObservableLongMeasurement horizon;
    private final ObservableLongMeasurement limit;
    private final ObservableDoubleMeasurement utilization;
    private final ObservableLongMeasurement missing;
    private final ObservableDoubleMeasurement lag;
    private final ObservableLongMeasurement members;
    private final ObservableLongMeasurement dead;
    private final ObservableLongMeasurement leaders;
    private final ObservableLongMeasurement terms;
    private final ObservableLongMeasurement score;
    private final ObservableLongMeasurement troubles;
    private final ObservableDoubleMeasurement difference;
    private final BatchCallback callback;
    private volatile @Nullable Supplier<AgentSnapshot> stateSource;
    private volatile @Nullable Supplier<Set<AgentTrouble>> troubleSource;
    private volatile @Nullable LongSupplier horizonSource;
    private volatile @Nullable Supplier<Use> useSource;
    private volatile BooleanSupplier hasVoters = () -> false;
    private volatile int awareness;
    private volatile double clockAheadSeconds;

    /** The limit on an agent's writes, the fraction of it that is used, the large values that it lacks, and its lag. */
    public record Use(long limitBytes, double fill, int missingValues, long writeLagNanos) {}

    public Gauges(Meter meter) {
        entries = MurmurMetrics.stateSize(meter).buildObserver();
        bytes = MurmurMetrics.stateUsage(meter).buildObserver();
        horizon = MurmurMetrics.stateHorizon(meter).buildObserver();
        limit = MurmurMetrics.stateLimit(meter).buildObserver();
        utilization = MurmurMetrics.stateUtilization(meter).buildObserver();
        missing = MurmurMetrics.contentMissing(meter).buildObserver();
        lag = MurmurMetrics.stateLag(meter).buildObserver();
        members = MurmurMetrics.membershipSize(meter).buildObserver();
        dead = MurmurMetrics.memberDead(meter).buildObserver();
        leaders = MurmurMetrics.groupLeaders(meter).buildObserver();
        terms = MurmurMetrics.leaderTerm(meter).buildObserver();
        score = MurmurMetrics.agentAwarenessScore(meter).buildObserver();
        troubles = MurmurMetrics.agentTroubles(meter).buildObserver();
        difference = MurmurMetrics.clockDifference(meter).buildObserver();
        callback = meter.batchCallback(
                this::observe,
                entries,
                bytes,
                horizon,
                limit,
                utilization,
                missing,
                lag,
                members,
                dead,
                leaders,
                terms,
                score,
                troubles,
                difference);
    }

    public void setStateSource(Supplier<AgentSnapshot> now) {
        stateSource = now;
    }

    public void setTroubleSource(Supplier<Set<AgentTrouble>> now) {
        troubleSource = now;
    }

    public void setHorizonSource(LongSupplier seconds) {
        horizonSource = seconds;
    }

    public void setUseSource(Supplier<Use> now) {
        useSource = now;
    }

    public void hasVoters(BooleanSupplier now) {
        hasVoters = now;
    }

    public void awareness(int now) {
        awareness = now;
    }

    public void clockAhead(double seconds) {
        clockAheadSeconds = seconds;
    }

    @Override
    public void close() {
        callback.close();
    }

    private void observe() {
        Supplier<AgentSnapshot> state = stateSource;
        if (state != null) {
            AgentSnapshot now = state.get();
            entries.record(now.entries());
            bytes.record(now.bytes());
            members(now);
            now.dead().forEach(this::dead);
            if (now.group() != null) {
                group(now.group());
            }
            score.record(awareness);
            difference.record(clockAheadSeconds);
        }
        LongSupplier seconds = horizonSource;
        if (seconds != null) {
            horizon.record(seconds.getAsLong());
        }
        Supplier<Use> use = useSource;
        if (use != null) {
            Use now = use.get();
            limit.record(now.limitBytes());
            utilization.record(now.fill());
            missing.record(now.missingValues());
            lag.record(now.writeLagNanos() / 1e9);
        }
        Supplier<Set<AgentTrouble>> known = troubleSource;
        if (known != null) {
            troubles(known.get());
        }
    }

    /** Reports inactive troubles too, as 0, so that an alert's series exists before it fires. */
    @SuppressWarnings("EnumOrdinal") // series are in enum order
    private void troubles(Set<AgentTrouble> now) {
        for (AgentTrouble trouble : AgentTrouble.values()) {
            // Rare troubles do not add to the series of every agent.
            boolean exported = switch (trouble) {
                case QUORUM -> hasVoters.getAsBoolean();
                case KEYRING,
                        INCOMPLETE,
                        VALUES,
                        CENSUS,
                        ENROLMENT,
                        RENEWAL,
                        TREE,
                        ISOLATED,
                        ADMISSION,
                        PROGRAM,
                        OVERLOAD,
                        THROTTLED,
                        BUFFERS,
                        DISCARDED,
                        HORIZON,
                        WAITING -> now.contains(trouble);
                default -> true;
            };
            if (exported) {
                troubles.record(now.contains(trouble) ? 1 : 0, Series.TROUBLES.get(trouble.ordinal()));
            }
        }
    }

    @SuppressWarnings("EnumOrdinal") // series are in enum order
    private void members(AgentSnapshot now) {
        for (Status status : Status.values()) {
            Attributes state = Series.MEMBERS.get(status.ordinal());
            Attributes series = now.group() == null
                    ? state
                    : state.toBuilder().putAll(id(now.group().id())).build();
            members.record(now.members().getOrDefault(status, 0), series);
        }
    }

    private void dead(Member member) {
        dead.record(
                1,
                Attributes.of(
                        MurmurAttributes.PEER_ID,
                        Vocabulary.id(member.id()),
                        MurmurAttributes.PEER_NAME,
                        member.name(),
                        MurmurAttributes.PEER_ZONE,
                        Vocabulary.zone(member.zone().label())));
    }

    private void group(AgentSnapshot.Group group) {
        leaders.record(group.led() ? 1 : 0, id(group.id()));
        for (AgentSnapshot.Term term : group.terms()) {
            Attributes series = id(term.group()).toBuilder()
                    .put(MurmurAttributes.GROUP_LEVEL, (long) term.level())
                    .build();
            terms.record(term.term(), series);
        }
    }

    private static Attributes id(long group) {
        return Attributes.of(MurmurAttributes.GROUP_ID, Vocabulary.id(group));
    }
}
