package io.murmur.sim.engine;

import java.util.Arrays;

/** A snapshot of a swarm's cumulative counters. */
public final class SwarmCounters {
    private final ShardCounters counters;
    private final long mailBytes;

    SwarmCounters(ShardCounters counters, long mailBytes) {
        this.counters = counters;
        this.mailBytes = mailBytes;
    }

    /** Returns the number of inputs processed: datagrams received, timers fired and commands. */
    public long inputs() {
        return counters.inputs();
    }

    /** Returns the number of kernel events of all kinds. Each is one operation of one agent. */
    public long operations() {
        return Arrays.stream(counters.events).sum();
    }

    /** Returns the number of kernel events of one kind. */
    public long events(EventKind kind) {
        return counters.events[kind.index()];
    }

    /** Returns the number of datagrams sent, including lost ones. */
    public long sent() {
        return counters.sent;
    }

    /** Returns the number of datagrams sent whose first message is an Extension of this family. */
    public long sent(int family) {
        return counters.families[family];
    }

    public long bytesSent() {
        return counters.bytesSent;
    }

    /** Returns the number of datagrams that carried, offered or requested entries. */
    public long entryDatagrams() {
        return counters.entryDatagrams;
    }

    /** Returns the number of datagrams that the network dropped. */
    public long lost() {
        return counters.lost;
    }

    /** Returns the number of datagrams that Byzantine agents forged, altered or withheld. */
    public long lies() {
        return counters.lies;
    }

    /** Returns how many of the datagrams sent were greetings, which establish pair keys. */
    public long greetings() {
        return counters.greetings;
    }

    /** Returns how many of the bytes sent were in greetings. */
    public long greetingBytes() {
        return counters.greetingBytes;
    }

    /** Returns the number of complete entries received, whether or not they were applied. */
    public long payloads() {
        return events(EventKind.ENTRY_APPLIED) + events(EventKind.ENTRY_IGNORED);
    }

    /** Returns the peak memory of datagrams in flight, in bytes. */
    public long mailBytes() {
        return mailBytes;
    }
}
