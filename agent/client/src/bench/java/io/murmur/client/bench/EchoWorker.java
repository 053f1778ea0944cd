package io.murmur.client.bench;

import io.murmur.client.IncomingCall;
import io.murmur.client.MurmurClient;
import io.nats.client.Connection;
import io.nats.client.Nats;
import java.util.Map;

/** Returns every request unchanged, at an agent or at a NATS server. */
public final class EchoWorker {
    private EchoWorker() {}

    public static void main(String[] args) throws Exception {
        if (args[0].startsWith("nats://")) {
            Connection nats = Nats.connect(args[0]);
            nats.createDispatcher(request -> nats.publish(request.getReplyTo(), request.getData()))
                    .subscribe("echo", "workers");
            Thread.currentThread().join();
        } else {
            MurmurClient.at(args[0])
                    .calls()
                    .serve("echo", Map.of(), 64, IncomingCall::body)
                    .join();
        }
    }
}
