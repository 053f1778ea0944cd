package io.murmur.sim.engine;

import java.util.List;

/** Observes the datagrams of one shard's agents. Called on the thread that is processing the shard. */
public interface DatagramSink {
    /** Ignores all datagrams. */
    DatagramSink NONE = new DatagramSink() {};

    /** Called when an agent sends a datagram, whether or not it will arrive. */
    default void sent(int sender, int bytes) {}

    /** Called when the network drops a datagram. */
    default void lost(int sender, int receiver, long nowNanos) {}

    /** Called when an agent receives a datagram. */
    default void received(int receiver, int bytes) {}

    /** Returns a sink that forwards to all of {@code sinks}. */
    static DatagramSink all(List<DatagramSink> sinks) {
        return sinks.size() == 1
                ? sinks.getFirst()
                : new DatagramSink() {
                    @Override
                    public void sent(int sender, int bytes) {
                        sinks.forEach(sink -> sink.sent(sender, bytes));
                    }

                    @Override
                    public void lost(int sender, int receiver, long nowNanos) {
                        sinks.forEach(sink -> sink.lost(sender, receiver, nowNanos));
                    }

                    @Override
                    public void received(int receiver, int bytes) {
                        sinks.forEach(sink -> sink.received(receiver, bytes));
                    }
                };
    }
}
