package io.murmur.sidecar.host.node;

import io.murmur.protocol.host.Event;
import io.murmur.protocol.host.Lifecycle;
import io.murmur.sidecar.trust.pair.ChannelObserver;
import io.murmur.sidecar.trust.security.OpenResult;
import java.net.InetSocketAddress;
import java.util.List;

/** Receives an agent's events on its event loop. An observer must return quickly and must not call the agent. */
public interface Observer extends ChannelObserver {
    /** Called once the effects of all events so far are visible to every thread in the node's {@link View}. */
    default void viewPublished() {}

    /**
     * Called when an incoming datagram is dropped because the receive queue is full; {@code bytes} is its length
     * without the envelope.
     */
    default void receiveDropped(int bytes) {}

    /** Returns an observer that runs a task when the agent has left the swarm. */
    static Observer onLeft(Runnable task) {
        return new Observer() {
            @Override
            public void event(Event event) {
                if (event instanceof Event.LifecycleChanged(Lifecycle lifecycle) && lifecycle == Lifecycle.LEFT) {
                    task.run();
                }
            }
        };
    }

    /** Returns an observer that forwards to all of the given ones. */
    static Observer of(List<Observer> observers) {
        Observer[] all = observers.toArray(Observer[]::new); // the native compiler does not inline forEach
        return new Observer() {
            @Override
            public void event(Event event) {
                for (Observer observer : all) {
                    observer.event(event);
                }
            }

            @Override
            public void viewPublished() {
                for (Observer observer : all) {
                    observer.viewPublished();
                }
            }

            @Override
            public void received(OpenResult result, int bytes) {
                for (Observer observer : all) {
                    observer.received(result, bytes);
                }
            }

            @Override
            public void openFailed(OpenResult result, InetSocketAddress from) {
                for (Observer observer : all) {
                    observer.openFailed(result, from);
                }
            }

            @Override
            public void sent(int bytes) {
                for (Observer observer : all) {
                    observer.sent(bytes);
                }
            }

            @Override
            public void receiveDropped(int bytes) {
                for (Observer observer : all) {
                    observer.receiveDropped(bytes);
                }
            }

            @Override
            public void sendDropped(int bytes) {
                for (Observer observer : all) {
                    observer.sendDropped(bytes);
                }
            }
        };
    }
}
