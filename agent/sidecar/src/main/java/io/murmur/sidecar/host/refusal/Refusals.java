package io.murmur.sidecar.host.refusal;

import io.murmur.protocol.host.Event;
import io.murmur.protocol.host.Refusal;
import io.murmur.protocol.host.Refused;
import io.murmur.protocol.roster.Member;
import io.murmur.protocol.roster.Roster;
import io.murmur.sidecar.host.node.Observer;
import io.murmur.sidecar.os.health.Trouble;
import io.murmur.sidecar.os.health.Troubles;
import io.murmur.telemetry.metric.FaultyGauge;
import java.lang.System.Logger;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;

/**
 * Logs each reason for refusals at most once a minute, and raises {@link Trouble#MEMBER} while a member's fault is
 * proven. Thread-safe.
 */
public final class Refusals implements Observer {
    static final long LOG_INTERVAL_NANOS = TimeUnit.MINUTES.toNanos(1);
    static final long FAULT_NANOS = TimeUnit.HOURS.toNanos(1);

    private static final Logger LOG = System.getLogger("io.murmur.sidecar.refusal.Refusals");

    private final Troubles troubles;
    private final boolean provenSenders;
    private final LongSupplier clock;
    private final Map<Refusal, Count> counts = new EnumMap<>(Refusal.class);
    /** The first members to be proven faulty stay, so that new ids cannot displace them. */
    private final Map<Long, Fault> faults = new LinkedHashMap<>();

    private volatile List<FaultyGauge.Faulty> faulty = List.of();

    private record Fault(Refusal reason, long nanos) {}

    /** The refusals of one reason since its last log line. */
    private static final class Count {
        long refusals;
        long lastMember;
        long dueNanos = Long.MIN_VALUE;
    }

    /** Creates an observer. Without {@code provenSenders} it blames no member, because any could be framed. */
    public Refusals(Troubles troubles, boolean provenSenders, LongSupplier clock) {
        this.troubles = troubles;
        this.provenSenders = provenSenders;
        this.clock = clock;
    }

    @Override
    public void event(Event event) {
        if (event instanceof Refused refused) {
            record(refused.member(), refused.reason());
        }
    }

    private synchronized void record(long member, Refusal reason) {
        Count count = counts.computeIfAbsent(reason, _ -> new Count());
        count.refusals++;
        count.lastMember = member;
        boolean proven = provenSenders && reason.provesFault() && member != Refused.UNKNOWN;
        if (proven && (faults.size() < FaultyGauge.SERIES || faults.containsKey(member))) {
            faults.put(member, new Fault(reason, clock.getAsLong()));
        }
    }

    /** Writes the log lines that are due, and updates the trouble. Called off the event loop, because logging blocks. */
    public void tick(Roster roster) {
        if (!hasRefused()) {
            return;
        }
        dueLines(roster).forEach(line -> LOG.log(Logger.Level.WARNING, line));
        Map<Long, Fault> current = currentFaults();
        faulty = current.keySet().stream().map(id -> faulty(id, roster)).toList();
        if (current.isEmpty()) {
            troubles.clear(Trouble.MEMBER, "no member has sent forged data for an hour");
            return;
        }
        String proofs = current.entrySet().stream()
                .map(fault -> name(fault.getKey(), roster) + " sent "
                        + Reasons.of(fault.getValue().reason()))
                .collect(Collectors.joining("; "));
        troubles.raise(Trouble.MEMBER, proofs + ": stop the sender, and revoke its passport");
    }

    private synchronized boolean hasRefused() {
        return !counts.isEmpty();
    }

    private synchronized List<String> dueLines(Roster roster) {
        long now = clock.getAsLong();
        List<String> lines = new ArrayList<>();
        counts.forEach((reason, count) -> {
            if (count.refusals > 0 && now >= count.dueNanos) {
                lines.add(line(reason, count, roster));
                count.refusals = 0;
                count.dueNanos = now + LOG_INTERVAL_NANOS;
            }
        });
        return lines;
    }

    private String line(Refusal reason, Count count, Roster roster) {
        String sender = provenSenders ? " from " : " in the name of ";
        return "refused " + Reasons.of(reason)
                + (count.lastMember == Refused.UNKNOWN ? "" : sender + name(count.lastMember, roster))
                + (count.refusals == 1 ? "" : " (the last of " + count.refusals + ")");
    }

    private synchronized Map<Long, Fault> currentFaults() {
        long now = clock.getAsLong();
        faults.values().removeIf(fault -> now - fault.nanos() > FAULT_NANOS);
        return new LinkedHashMap<>(faults);
    }

    /** Returns the members whose fault was proven within the last hour, as of the last tick. */
    public List<FaultyGauge.Faulty> faulty() {
        return faulty;
    }

    private static FaultyGauge.Faulty faulty(long id, Roster roster) {
        Member member = roster.find(id);
        return member == null
                ? new FaultyGauge.Faulty(id, "", "")
                : new FaultyGauge.Faulty(id, member.name(), member.zone().label());
    }

    private static String name(long id, Roster roster) {
        Member member = roster.find(id);
        String hex = HexFormat.of().toHexDigits(id);
        return member == null || member.name().isEmpty() ? hex : member.name() + " (" + hex + ")";
    }
}
