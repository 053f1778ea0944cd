package io.murmur.protocol.path;

import io.murmur.protocol.host.AgentContext;
import io.murmur.protocol.host.Connectivity;
import io.murmur.protocol.host.Event;
import io.murmur.protocol.host.Host;
import io.murmur.protocol.host.Lifecycle;
import io.murmur.protocol.host.SeedList;
import io.murmur.protocol.host.Timer;
import io.murmur.protocol.membership.Membership;
import io.murmur.protocol.path.PathMessage.Request;
import io.murmur.protocol.path.PathMessage.Response;
import io.murmur.protocol.roster.Address;
import io.murmur.protocol.roster.Endpoint;
import io.murmur.protocol.roster.Member;
import io.murmur.protocol.wire.DatagramLayout;
import io.murmur.protocol.wire.DatagramReader;
import io.murmur.protocol.wire.Family;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Maps addresses to paths, below all other protocols. The host asks for the {@link #route} of each datagram. If that is
 * relayed, it seals the datagram for its destination, and sends it in a {@link #frame}. It passes the frames that it
 * receives to {@link #forward}, which never sees their content.
 */
public final class Paths implements Connectivity {
    private final AgentContext local;
    private final DirectAgents agents;
    private final OwnAddress own;
    private final RelayServer server;
    private final RelayBudget budget = new RelayBudget();
    private final Detours detours;

    private long forwarded;
    private long dropped;

    /**
     * A snapshot for operators.
     *
     * @param clients the number of agents for which this one relays
     * @param detours the third agent, by the peer to which the direct link is broken
     * @param forwarded the frames that this agent has forwarded
     * @param dropped those that exceeded its budget
     */
    public record Report(
            Reachability reachability, int clients, Map<Address, Address> detours, long forwarded, long dropped) {}

    /** Creates paths that serve other agents. The agent's own address is checked once {@link #addresses} are given. */
    public Paths(AgentContext local, Membership membership) {
        this.local = local;
        this.agents = new DirectAgents(local);
        this.own = new OwnAddress(local, membership, agents);
        this.server = new RelayServer(local);
        this.detours = new Detours(local, agents);
    }

    public void seeds(SeedList seeds) {
        agents.seeds(seeds);
    }

    /** Sets the subnets of the host's interfaces. */
    public void subnets(List<Subnet> subnets) {
        agents.subnets(subnets);
    }

    /**
     * Sets the addresses at which the host receives.
     *
     * @param addresses at least one, the best first
     * @param configured whether the operator has chosen the only one, so that the agent takes no other
     */
    public void addresses(List<Address> addresses, boolean configured) {
        own.addresses(addresses, configured);
    }

    public Report report() {
        return new Report(own.state(), server.size(), detours.taken(), forwarded, dropped);
    }

    @Override
    public boolean isAssumed() {
        return own.addresses().isEmpty();
    }

    @Override
    public boolean isUnreachable() {
        return own.state().kind() == Reachability.Kind.UNREACHABLE;
    }

    @Override
    public @Nullable Address contact() {
        return isAssumed() ? null : self().isRelayed() ? self().relay() : agents.draw(false, _ -> false);
    }

    @Override
    public void onSuspected() {
        RelayClient client = own.client();
        if (client != null) {
            client.onSuspected();
        } else if (!isUnreachable()) {
            own.doubt();
        }
    }

    private Address self() {
        return own.state().address();
    }

    // --- datagrams of other protocols ------------------------------------------------------------------------------

    /** Returns the route of a datagram, or null to drop it. */
    public @Nullable Route route(Endpoint to) {
        if (to instanceof Route route) {
            return route;
        }
        Address address = to.address();
        return own.holdsBack()
                ? null
                : new Route(address, self().isRelayed() || address.isRelayed() || takesDetour(address));
    }

    private boolean takesDetour(Address peer) {
        return !isAssumed() && local.host().provesSenders() && detours.onSend(peer);
    }

    /**
     * Returns the first frame of a relayed datagram, or null if there is no path. A client sends everything through its
     * relay, so that it needs only one working link.
     */
    public @Nullable Frame frame(Address to) {
        RelayClient client = own.client();
        if (client != null && self().isRelayed()) {
            return client.frame(to);
        }
        if (to.isRelayed()) {
            return onward(self(), to);
        }
        Address via = detours.via(to);
        return via == null ? null : new Frame(via, Frame.Kind.DETOUR, 0, to);
    }

    /**
     * Handles a frame from an admitted agent. Returns the next one, or null to drop it. If its datagram has {@linkplain
     * #isArrival arrived}, the frame's address is the source.
     */
    public @Nullable Frame forward(long sender, Frame frame) {
        Member member = local.roster().find(sender);
        Address from = member == null || member.address().isRelayed() ? frame.hop() : member.address();
        Address address = frame.address();
        detours.onHeard(from);
        if (frame.kind() == Frame.Kind.DELIVER
                && !self().isRelayed()
                && !address.relay().equals(from)
                && detours.onOffered(address.relay(), from)) {
            own.doubt();
        }
        if (frame.isLast()) {
            return deliver(address, self());
        }
        if (!isRelay()) {
            return null;
        }
        if (!budget.tryAcquire(sender, 1, local.nowNanos())) {
            dropped++;
            local.observe(new Event.Throttled());
            return null;
        }
        Frame next = switch (frame.kind()) {
            case SEND -> server.isHeldBy(frame.slot(), sender) ? onward(self().slot(frame.slot()), address) : null;
            case DETOUR -> deliver(frame.slot() == 0 ? from : from.slot(frame.slot()), address);
            case DELIVER -> self().hasSlots() ? deliver(address, self().slot(frame.slot())) : null;
        };
        assert next == null || next.follows(frame) : "a frame could circle";
        forwarded += next == null || isArrival(next) ? 0 : 1;
        return next;
    }

    /** Returns whether the result of {@link #forward} is for this agent itself. */
    public boolean isArrival(Frame next) {
        return next.hop().equals(self());
    }

    private boolean isRelay() {
        return local.host().provesSenders()
                && own.client() == null
                && !isUnreachable()
                && local.lifecycle() != Lifecycle.SILENT;
    }

    /** Returns the frame for a datagram of this agent or of its client. */
    private @Nullable Frame onward(Address source, Address to) {
        Address via = !to.relay().equals(self()) && takesDetour(to.relay()) ? detours.via(to.relay()) : null;
        return via == null
                ? deliver(source, to)
                : new Frame(via, Frame.Kind.DETOUR, source.isRelayed() ? source.port() : 0, to);
    }

    private @Nullable Frame deliver(Address source, Address to) {
        if (to.equals(self()) || !to.isRelayed()) {
            return new Frame(to, Frame.Kind.DELIVER, 0, source);
        }
        if (!to.relay().equals(self())) {
            return new Frame(to.relay(), Frame.Kind.DELIVER, to.port(), source);
        }
        RelayServer.Client client = server.find(to.port());
        return client == null ? null : new Frame(client.source(), Frame.Kind.DELIVER, 0, source);
    }

    // --- inputs ----------------------------------------------------------------------------------------------------

    /** Sees every authentic datagram. Returns true if it is a path message, which no other protocol handles. */
    public boolean receive(DatagramReader datagram, Endpoint from) {
        boolean relayed = from instanceof Route route && route.relayed();
        long sender = datagram.sender();
        RelayClient client = own.client();
        if (relayed && client != null) {
            client.onForwarded(sender);
        } else if (!relayed) {
            detours.onHeard(from.address());
        }
        if (datagram.size() == 0 || datagram.kind(0) != DatagramLayout.EXTENSION || datagram.family(0) != Family.PATH) {
            return false;
        }
        switch (sender == local.id() || local.lifecycle() == Lifecycle.LEFT
                ? null
                : PathMessage.read(datagram.body(0))) {
            case Request request -> respond(request, sender, from.address(), relayed);
            case Response response -> {
                if (own.onResponse(response, sender)) {
                    response.others().stream().limit(2).forEach(agents::learn);
                } else {
                    detours.onResponse(response.nonce());
                }
            }
            case null -> {}
        }
        return true;
    }

    private void respond(Request request, long sender, Address from, boolean relayed) {
        List<Address> candidates = request.candidates();
        if (local.isInputLate() || !budget.tryAcquire(sender, 1 + 2 * candidates.size(), local.nowNanos())) {
            return;
        }
        for (int i = 0; i < candidates.size(); i++) {
            Address candidate = candidates.get(i);
            if (!candidate.isRelayed()) {
                // From a temporary port, which cannot use the NAT mapping that the request has opened.
                local.host().dialBack(candidate, request.nonce() + i, true);
                if (!candidate.equals(from)) { // otherwise the response tests this way
                    local.host().dialBack(candidate, request.nonce() + PathMessage.ADDRESSES_MAX + i, false);
                }
            }
        }
        boolean grants = request.slot() != 0
                && !relayed
                && isRelay()
                && self().hasSlots()
                && !local.lifecycle().leaving();
        new Response(request.nonce(), grants ? server.grant(sender, request, from) : 0, from, self(), others())
                .send(local, from, relayed);
        if (!candidates.isEmpty() && !relayed) {
            own.onCaller(from);
        }
    }

    /** Returns another agent, and this agent's address in the other version of IP. */
    private List<Address> others() {
        return Stream.concat(
                        Stream.ofNullable(agents.draw(false, _ -> false)),
                        own.addresses().stream()
                                .filter(address -> isRelay() && address.isIpv4() != self().isIpv4())
                                .limit(1))
                .toList();
    }

    /** Handles what another agent has sent with {@link Host#dialBack}. */
    public void onDialBack(long nonce, Address from) {
        own.onDialBack(nonce, from);
    }

    public void fire(long token) {
        RelayClient client = own.client();
        if (Timer.kind(token) == Timer.ADDRESS) {
            own.fire(Timer.turn(token));
        } else if (Timer.kind(token) == Timer.DETOURS) {
            detours.tick();
        } else if (client != null) {
            client.fire(token);
        }
    }
}
