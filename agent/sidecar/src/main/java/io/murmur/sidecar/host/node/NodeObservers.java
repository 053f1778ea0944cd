package io.murmur.sidecar.host.node;

import io.murmur.config.Config;
import io.murmur.protocol.handover.HandedOver;
import io.murmur.protocol.host.Event;
import io.murmur.sidecar.host.store.Store;
import io.murmur.sidecar.os.health.Troubles;
import io.murmur.sidecar.trust.security.PassportAdvice;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** The parts of a node that observe its agent. They exist before it starts, so that they miss no event. */
record NodeObservers(
        CompletableFuture<Void> left,
        CompletableFuture<HandedOver> handedOver,
        BackgroundTasks tasks,
        OpenRequests requests,
        NetworkWatch network,
        PatternWatch patterns,
        IdentityTrouble identity,
        AddressWatch address,
        Seeds seeds) {

    static NodeObservers of(Config config, Store store, Troubles troubles) {
        return new NodeObservers(
                new CompletableFuture<>(),
                new CompletableFuture<>(),
                new BackgroundTasks(store),
                OpenRequests.none(),
                new NetworkWatch(System::nanoTime),
                new PatternWatch(System::nanoTime, InstantSource.system()),
                new IdentityTrouble(
                        troubles, new PassportAdvice(config.security().passport())),
                new AddressWatch(config, troubles),
                new Seeds(config.agent().join(), store.restored().peers()));
    }

    /** Returns an observer that notifies the given ones first, and then these. */
    Observer after(List<Observer> first, Config config, Troubles troubles) {
        List<Observer> all = new ArrayList<>(first);
        all.add(Observer.onLeft(() -> left.complete(null)));
        all.add(new Observer() {
            @Override
            public void event(Event event) {
                if (event instanceof HandedOver result) {
                    handedOver.complete(result);
                }
            }
        });
        all.add(tasks);
        all.addAll(requests.observers());
        all.add(network);
        all.add(patterns);
        all.add(new ClockTrouble(troubles, config.ephemeral()));
        all.add(new TopologyTrouble(troubles, config.hierarchical()));
        all.add(identity);
        all.add(address);
        return Observer.of(all);
    }
}
