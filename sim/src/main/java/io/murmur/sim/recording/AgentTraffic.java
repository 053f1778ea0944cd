package io.murmur.sim.recording;

import io.murmur.sim.engine.DatagramSink;

/** Counts datagrams per agent. Shard threads write concurrently, each only to its own agents' slots. */
final class AgentTraffic implements DatagramSink {
    private final int[] sent;
    private final long[] bytesSent;
    private final int[] received;
    private final long[] bytesReceived;

    AgentTraffic(int places) {
        sent = new int[places];
        bytesSent = new long[places];
        received = new int[places];
        bytesReceived = new long[places];
    }

    @Override
    public void sent(int sender, int bytes) {
        sent[sender]++;
        bytesSent[sender] += bytes;
    }

    @Override
    public void lost(int sender, int receiver, long nowNanos) {
        // already counted as sent
    }

    @Override
    public void received(int receiver, int bytes) {
        received[receiver]++;
        bytesReceived[receiver] += bytes;
    }

    int sent(int agent) {
        return sent[agent];
    }

    long bytesSent(int agent) {
        return bytesSent[agent];
    }

    int received(int agent) {
        return received[agent];
    }

    long bytesReceived(int agent) {
        return bytesReceived[agent];
    }
}
