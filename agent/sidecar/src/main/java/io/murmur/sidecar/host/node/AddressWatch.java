package io.murmur.sidecar.host.node;

import io.murmur.config.Config;
import io.murmur.protocol.host.Event;
import io.murmur.protocol.path.Reachability;
import io.murmur.protocol.roster.Address;
import io.murmur.sidecar.os.health.Trouble;
import io.murmur.sidecar.os.health.Troubles;
import io.murmur.sidecar.os.process.TaskThreads;
import io.murmur.sidecar.os.transport.Addresses;
import io.murmur.sidecar.trust.security.Envelope;
import java.lang.System.Logger;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;

/** Follows the address that the agent advertises. Logs each change, and raises {@link Trouble#ADDRESS}. */
public final class AddressWatch implements Observer {
    private static final Logger LOG = System.getLogger("io.murmur.sidecar.node.AddressWatch");

    private final Config config;
    private final Troubles troubles;
    private final List<Runnable> listeners = new CopyOnWriteArrayList<>();

    private volatile @Nullable Address address;

    AddressWatch(Config config, Troubles troubles) {
        this.config = config;
        this.troubles = troubles;
    }

    void start(Address first) {
        address = first;
    }

    Address address() {
        return Objects.requireNonNull(address);
    }

    /** Adds a task that runs after each change of the address, off the event loop. */
    public void onChange(Runnable listener) {
        listeners.add(listener);
    }

    @Override
    public void event(Event event) {
        if (!(event instanceof Reachability now)) {
            return;
        }
        String own = Addresses.text(now.address());
        if (now.kind() == Reachability.Kind.UNREACHABLE) {
            troubles.raise(Trouble.ADDRESS, explain(now));
        } else {
            troubles.clear(Trouble.ADDRESS, "this agent is at " + own);
        }
        boolean moved = !now.address().equals(address);
        if (moved || now.kind() == Reachability.Kind.FILTERED) {
            LOG.log(Logger.Level.INFO, explain(now));
        }
        if (moved) {
            address = now.address();
            listeners.forEach(TaskThreads::start);
        }
    }

    /** Returns how the agent is reached, why, and what to open. */
    public String explain(Reachability now) {
        String own = Addresses.text(now.address());
        Reachability.Evidence evidence = now.evidence();
        if (evidence == null) {
            return "advertising " + own
                    + (now.kind() == Reachability.Kind.DIRECT
                            ? ", at which other members reach this agent"
                            : ", which no member has checked yet");
        }
        String relay = Addresses.text(now.address().relay());
        return switch (now.kind()) {
            case RELAYED ->
                "this agent takes part through the relay at " + relay + ", because " + cause(evidence, "directly")
                        + ". For a direct path, " + remedy(evidence);
            case FILTERED ->
                "a firewall admits only responses to " + own
                        + ", so members that this agent has not just contacted cannot reach it: open UDP port "
                        + now.address().port();
            default ->
                now.address().isRelayed()
                        ? "this agent has lost its relay at " + relay
                                + ", and finds no other: check its network, and that a member with an open UDP port is running"
                        : cause(evidence, "at " + own) + ", so members list this agent as dead: " + remedy(evidence)
                                + ". " + whyNoRelay();
        };
    }

    private static String cause(Reachability.Evidence evidence, String where) {
        String witness = "the member at " + Addresses.text(evidence.witness());
        return evidence.witness().equals(evidence.advertised())
                ? witness + " cannot reach this agent " + where + " (its datagrams come from "
                        + Addresses.text(evidence.observed()) + ")"
                : witness + " advertises " + Addresses.text(evidence.advertised()) + ", which this agent cannot reach";
    }

    private String remedy(Reachability.Evidence evidence) {
        return evidence.witness().equals(evidence.advertised())
                ? "open or forward UDP port " + config.agent().bind().port() + " at "
                        + Addresses.socket(evidence.observed()).getAddress().getHostAddress()
                : "give this machine a route to that address, unless the address is wrong";
    }

    private String whyNoRelay() {
        if (!config.agent().advertise().isEmpty()) {
            return "Or correct agent.advertise; without it, the agent finds an address or a relay itself";
        }
        return config.security().envelopeMin() == Envelope.PAIRED
                ? "No member offers to relay"
                : "A member could relay for it if the swarm had pair keys (security.envelopeMin: 3)";
    }
}
