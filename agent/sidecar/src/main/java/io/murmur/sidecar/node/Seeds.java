package io.murmur.sidecar.node;

import io.murmur.config.HostPort;
import io.murmur.protocol.host.Event;
import io.murmur.protocol.host.Lifecycle;
import io.murmur.protocol.host.SeedList;
import io.murmur.protocol.roster.Address;
import io.murmur.sidecar.transport.Addresses;
import java.lang.System.Logger;
import java.net.UnknownHostException;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * The addresses where the agent looks for its swarm: configured ones, whose names are resolved again and again, and peers of an
 * earlier run. One thread at a time may resolve them.
 */
final class Seeds implements Observer {
    private static final Logger LOG = System.getLogger(Seeds.class.getName());

    private volatile List<HostPort> places;
    private final List<Address> remembered;
    private final Set<HostPort> missing = new HashSet<>();
    private volatile boolean joined;

    Seeds(List<HostPort> places, List<Address> remembered) {
        this.places = places;
        this.remembered = remembered;
        this.joined = !remembered.isEmpty();
    }

    @Override
    public void event(Event event) {
        if (event instanceof Event.LifecycleChanged(Lifecycle lifecycle) && lifecycle == Lifecycle.READY) {
            joined = true;
        }
    }

    /** Returns whether the agent has been in its swarm, in this run or in one whose state it has restored. Thread-safe. */
    boolean joined() {
        return joined;
    }

    /** Sets the configured addresses. For any thread. */
    void places(List<HostPort> next) {
        places = next;
    }

    /** Returns whether any address is configured. */
    boolean configured() {
        return !places.isEmpty();
    }

    /** Resolves the configured names. */
    SeedList resolve() {
        Set<Address> found = new LinkedHashSet<>();
        boolean unresolved = false;
        for (HostPort place : places) {
            List<Address> there = resolve(place);
            found.addAll(there);
            unresolved |= there.isEmpty();
            if (!there.isEmpty()) {
                missing.remove(place);
            } else if (missing.add(place)) {
                LOG.log(Logger.Level.WARNING, "no address that agents can use for the seed {0}, will ask again", place);
            }
        }
        return new SeedList(List.copyOf(found), unresolved, remembered);
    }

    private static List<Address> resolve(HostPort place) {
        try {
            return place.resolveAll().stream()
                    .filter(socket -> !Addresses.needsZone(socket.getAddress()))
                    .map(Addresses::of)
                    .toList();
        } catch (UnknownHostException e) {
            return List.of();
        }
    }
}
