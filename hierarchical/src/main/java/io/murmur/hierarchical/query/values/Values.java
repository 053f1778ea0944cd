package io.murmur.hierarchical.query.values;

import io.murmur.hierarchical.query.gather.Gather;
import io.murmur.hierarchical.tree.group.LocalGroups;
import io.murmur.hierarchical.tree.group.LostGroups;
import io.murmur.hierarchical.tree.group.TreeEvent;
import io.murmur.hierarchical.tree.model.Contact;
import io.murmur.hierarchical.tree.model.Descriptor;
import io.murmur.hierarchical.tree.model.Directory;
import io.murmur.hierarchical.tree.model.KnownTree;
import io.murmur.protocol.expiry.OwnerLiveness;
import io.murmur.protocol.host.AgentContext;
import io.murmur.protocol.host.Reply;
import io.murmur.protocol.host.Timer;
import io.murmur.protocol.host.TimerKinds;
import io.murmur.protocol.host.TreeLinks;
import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.random.SplitMix64;
import io.murmur.protocol.roster.Address;
import io.murmur.protocol.wire.Bytes;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Connects an agent's large values, replica counts and expiring keys to the tree. Its parts are created lazily. */
public final class Values implements TreeLinks, OwnerLiveness.Monitor {
    private static final long PROBE_STEP = 0;
    private static final long SEARCH = 1;

    private final AgentContext local;
    private final LocalGroups groups;
    private final long intervalNanos;

    private @Nullable OwnerMonitor monitor;
    private @Nullable RemotePeers remotePeers;
    private @Nullable PeerSampler sampler;
    private @Nullable Locator locator;
    private boolean stepping;

    /** @param intervalNanos the time between the probes of an owner */
    public Values(AgentContext local, LocalGroups groups, long intervalNanos) {
        this.local = local;
        this.groups = groups;
        this.intervalNanos = intervalNanos;
    }

    @Override
    public void monitor(OwnerLiveness owners) {
        monitor = new OwnerMonitor(local, groups, owners);
    }

    /** Runs once per report interval. */
    public void tick() {
        remotePeers = remotePeers == null || remotePeers.hasExpired() ? null : remotePeers;
        sampler = sampler == null || !sampler.tick() ? null : sampler;
        locator = locator == null || locator.expire() ? null : locator;
        if (monitor != null && !local.lifecycle().leaving()) {
            monitor.tick();
            scheduleStep(monitor, 0);
        }
    }

    private void scheduleStep(OwnerMonitor owners, long delayNanos) {
        if (!stepping && owners.isInquiring()) {
            stepping = true;
            local.schedule(delayNanos, Timer.token(TimerKinds.VALUES, PROBE_STEP));
        }
    }

    /** Handles the timer. The caller then advances the gathers. */
    public void fire(long turn, Gather gather) {
        if (turn == SEARCH && locator != null) {
            locator.start(gather);
        } else if (turn == PROBE_STEP && monitor != null) {
            stepping = false;
            monitor.step();
            scheduleStep(monitor, intervalNanos);
        }
    }

    /** Handles a message of the values family. */
    public void receive(Bytes body, long from, Reply reply) {
        switch (ValueMessage.read(body)) {
            case null -> local.observe(new TreeEvent.Rejected(from, TreeEvent.Reason.MALFORMED));
            case ValueMessage.Probe(long number) -> {
                if (!local.lifecycle().leaving()) {
                    reply.addUrgent(new ValueMessage.ProbeAck(number).wrap());
                }
            }
            case ValueMessage.ProbeAck(long number) -> {
                if (monitor != null) {
                    monitor.onAck(number, from);
                }
            }
            case ValueMessage.SampleRequest(long number) ->
                reply.add(sample(number).wrap());
            case ValueMessage.Sample sample -> {
                if ((remotePeers == null || !remotePeers.onSample(sample, from))
                        && (sampler == null || !sampler.onSample(sample, from))) {
                    local.observe(new TreeEvent.Rejected(from, TreeEvent.Reason.UNASKED));
                }
            }
        }
    }

    private ValueMessage.Sample sample(long number) {
        if (!PeerSampler.isMarked(number)) {
            return RemotePeers.sample(number, local, groups.tree());
        }
        return PeerSampler.asksForPool(number) ? sampler().share(number) : PeerSampler.step(number, local, groups);
    }

    private PeerSampler sampler() {
        sampler = sampler == null ? new PeerSampler(local, groups) : sampler;
        return sampler;
    }

    /** Returns a random other agent of the tree, or null until a sample has arrived. It sends nothing at once. */
    public @Nullable Contact randomPeer(long nowNanos) {
        local.now(nowNanos);
        return sampler().draw();
    }

    @Override
    public List<Long> ancestry() {
        KnownTree tree = groups.tree();
        Descriptor group = tree.unit(0);
        return group == null || group.group() != local.group()
                ? List.of()
                : tree.chain().stream()
                        .limit(Math.max(1, tree.top()))
                        .map(Descriptor::group)
                        .toList();
    }

    @Override
    public long gateway(Hash content) {
        Descriptor group = groups.tree().unit(0);
        Contact gateway = group == null ? null : gateway(group.nodes().stream().filter(this::isPeer), content);
        return gateway == null ? 0 : gateway.id();
    }

    /** Rendezvous hashing: a value keeps its gateway while other nodes come and go. */
    private static @Nullable Contact gateway(Stream<Contact> nodes, Hash content) {
        return nodes.max(Comparator.comparingLong(node -> SplitMix64.next(node.id() ^ content.prefix())))
                .orElse(null);
    }

    private boolean isPeer(Contact agent) {
        return local.roster().isLive(agent.id());
    }

    /** Walks the groups of this agent's unit. In a deeper tree, every second attempt goes to a node of a unit above. */
    @Override
    public @Nullable Address otherGateway(Hash content, int attempt) {
        KnownTree tree = groups.tree();
        Directory directory = tree.directory(1);
        int own = directory == null ? -1 : directory.indexOf(local.group());
        Contact other;
        if (directory != null && own >= 0 && directory.size() > 1 && (tree.top() == 1 || attempt % 2 == 1)) {
            int steps = 1 + (tree.top() == 1 ? attempt : attempt / 2) % (directory.size() - 1);
            other = gateway(directory.at((own + steps) % directory.size()).nodes().stream(), content);
        } else {
            List<Contact> nodes = tree.chain().stream()
                    .skip(1)
                    .flatMap(unit -> unit.nodes().stream())
                    .filter(node -> !isPeer(node))
                    .toList();
            other = nodes.isEmpty() ? null : nodes.get(local.random().nextInt(nodes.size()));
        }
        return other == null ? null : other.address();
    }

    @Override
    public List<Peer> remotePeers(int wanted) {
        if (remotePeers == null) {
            remotePeers = new RemotePeers(local, groups);
        }
        return remotePeers.get(wanted);
    }

    @Override
    public List<Peer> lostPeers() {
        LostGroups losses = groups.losses();
        Stream<Contact> leaders = losses == null
                ? Stream.empty()
                : losses.lost().stream().flatMap(group -> Stream.ofNullable(group.last()));
        return Stream.concat(groups.absences().separatedNodes(), leaders)
                .map(node -> new Peer(node.id(), node.address()))
                .toList();
    }

    @Override
    public @Nullable Address locate(Search search) {
        if (locator == null) {
            locator = new Locator(local);
        }
        if (locator.request(search)) {
            local.schedule(0, Timer.token(TimerKinds.VALUES, SEARCH));
        }
        return locator.address(search);
    }

    @Override
    public boolean isLocating(Search search) {
        return locator != null && locator.isSearching(search);
    }
}
