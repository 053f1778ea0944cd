package io.murmur.sidecar.bench;

import com.sun.management.OperatingSystemMXBean;
import io.murmur.protocol.host.Event;
import io.murmur.protocol.roster.Status;
import io.murmur.sidecar.host.node.Observer;
import java.lang.management.ManagementFactory;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;

/** Counters summed over all agents of a swarm. */
final class Counts implements Observer {
    /** The size of the IP and UDP headers. */
    private static final int HEADERS_BYTES = 28;

    private final OperatingSystemMXBean system = (OperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean();
    private final LongAdder datagrams = new LongAdder();
    private final LongAdder bytes = new LongAdder();
    private final LongAdder applied = new LongAdder();
    private final LongAdder ignored = new LongAdder();
    private final LongAdder repairs = new LongAdder();
    private final LongAdder throttled = new LongAdder();
    private final LongAdder suspicions = new LongAdder();
    private final Set<Long> declaredDead = ConcurrentHashMap.newKeySet();

    @Override
    public void sent(int length) {
        datagrams.increment();
        bytes.add(length + HEADERS_BYTES);
    }

    @Override
    public void event(Event event) {
        switch (event) {
            case Event.EntryApplied _ -> applied.increment();
            case Event.EntryIgnored _ -> ignored.increment();
            case Event.RepairStarted _ -> repairs.increment();
            case Event.Throttled _ -> throttled.increment();
            case Event.MemberChanged changed -> {
                if (changed.member().status() == Status.DEAD) {
                    declaredDead.add(changed.member().id());
                } else if (changed.member().status() == Status.SUSPECT) {
                    suspicions.increment();
                }
            }
            default -> {}
        }
    }

    long datagrams() {
        return datagrams.sum();
    }

    long bytes() {
        return bytes.sum();
    }

    long suspicions() {
        return suspicions.sum();
    }

    /** Returns the members that any agent has ever declared dead. */
    Set<Long> declaredDead() {
        return declaredDead;
    }

    long cpuNanos() {
        return system.getProcessCpuTime();
    }

    /** Returns the machine's CPU utilisation since the previous call. */
    double load() {
        return system.getCpuLoad();
    }

    @Override
    public String toString() {
        return "applied " + applied + ", ignored " + ignored + ", datagrams " + datagrams + ", repairs " + repairs
                + ", throttled " + throttled;
    }
}
