package io.murmur.client.bench;

import io.murmur.client.IncomingCall;
import io.murmur.client.MurmurClient;
import java.util.Map;

/** Returns every request unchanged. */
public final class EchoWorker {
    private EchoWorker() {}

    public static void main(String[] args) throws Exception {
        MurmurClient.at(args[0])
                .calls()
                .serve("echo", Map.of(), 64, IncomingCall::body)
                .join();
    }
}
