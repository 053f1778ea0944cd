package io.murmur.sim.liar;

import io.murmur.hierarchical.tree.wire.SpreadCodec;
import io.murmur.hierarchical.tree.wire.SpreadMessage;
import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.path.Frame;
import io.murmur.protocol.path.PathMessage;
import io.murmur.protocol.random.SplitMix64;
import io.murmur.protocol.roster.Address;
import io.murmur.protocol.state.State;
import io.murmur.protocol.wire.Bytes;
import io.murmur.protocol.wire.DatagramReader;
import io.murmur.protocol.wire.DatagramWriter;
import io.murmur.protocol.wire.Family;
import io.murmur.protocol.wire.Message;
import io.murmur.sim.engine.Interceptor;
import io.murmur.sim.engine.Population;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Alters and withholds the datagrams of one Byzantine agent, and responds to some that it receives. */
final class Liar implements Interceptor {
    private static final int OVERHEARD_MAX = 4;

    private final Behaviour behaviour;
    private final FalseWatermark watermark;
    /** The state when the lies began. Its root does not reveal later updates to the peers that lack them. */
    private final State frozen;

    private final CensusLies census = new CensusLies();
    private @Nullable Request request;
    private List<Message.Extension> overheard = List.of();

    /** The datagram that the agent received last. */
    private record Request(Address from, long atNanos, Hash root, boolean pings) {}

    Liar(Behaviour behaviour, FalseWatermark watermark, State frozen) {
        this.behaviour = behaviour;
        this.watermark = watermark;
        this.frozen = frozen;
    }

    /** Returns the agent's last messages about gathers, lookups, values and the top. */
    List<Message.Extension> overheard() {
        return overheard;
    }

    @Override
    public void onReceive(Port port, Address from, byte[] bytes, int offset, int length) {
        if (behaviour == Behaviour.SILENT) {
            return;
        }
        DatagramReader datagram = Scratch.get().read(bytes, offset, length);
        boolean pings = false;
        for (Message message : datagram.messages()) {
            overhear(message);
            if (message instanceof Message.Extension(Bytes body) && behaviour.includes(Behaviour.USURPING)) {
                Message confirmation = Usurpation.confirm(body, port.agent().id());
                if (confirmation != null) {
                    Impersonations.respond(port, from, datagram, port.agent().id(), List.of(confirmation));
                }
            }
            if (message instanceof Message.Extension(Bytes body) && rigs(body)) {
                CensusLies.onReceive(port, datagram, body);
            }
            if (message instanceof Message.Ping ping) {
                pings = true;
                if (ping.target() != port.agent().id()) {
                    Impersonations.respond(port, from, datagram, ping);
                }
            }
        }
        request = new Request(from, port.nowNanos(), datagram.root(), pings);
    }

    private boolean rigs(Bytes body) {
        return body.first() == Family.CENSUS && behaviour.includes(Behaviour.RIGGING);
    }

    @Override
    public boolean dialsBack() {
        return !behaviour.includes(Behaviour.MISROUTING);
    }

    /** Some pairs of agents are served well, so that the relay's clients still hear from others. */
    @Override
    public @Nullable Frame onForward(Frame frame) {
        long pair = SplitMix64.mix(
                frame.hop().low(), frame.address().low(), frame.address().port());
        return switch (dialsBack() ? 0 : Math.floorMod(pair, 3)) {
            case 0 -> frame;
            case 1 -> new Frame(frame.hop(), frame.kind(), frame.slot(), Population.address(0));
            default -> null;
        };
    }

    private void overhear(Message message) {
        if (message instanceof Message.Extension extension
                && extension.body().first() >= Family.GATHER
                && behaviour.includes(Behaviour.REPLAYING)) {
            overheard = Stream.concat(Stream.of(extension), overheard.stream())
                    .limit(OVERHEARD_MAX)
                    .toList();
        }
    }

    @Override
    public void onSend(Port port, Address to, DatagramWriter honest) {
        DatagramReader datagram = Scratch.get().read(honest);
        Request cause =
                request != null && request.from.equals(to) && request.atNanos == port.nowNanos() ? request : null;
        boolean colludes = colludes(port);
        DatagramWriter altered = open(port, datagram, colludes, cause);
        boolean changed = colludes;
        for (Message message : datagram.messages()) {
            overhear(message);
            Message kept = colludes ? watermark.alter(message, matches(port), port.nowNanos()) : withhold(message);
            kept = kept instanceof Message.Ack ack && denies(cause) ? new Message.Nack(ack.sequence()) : kept;
            kept = message instanceof Message.Extension(Bytes body) && rigs(body)
                    ? CensusLies.alter(datagram.sender(), body)
                    : kept;
            changed |= !message.equals(kept);
            if (kept != null) {
                altered.write(kept);
            }
        }
        if (changed) {
            port.countLie();
        }
        if (altered.filled()) {
            port.send(to, altered);
        }
        for (Message message : datagram.messages()) {
            if (message instanceof Message.Extension(Bytes body) && rigs(body)) {
                census.onSend(port, datagram, body);
            }
        }
    }

    /** Starts the altered copy of a datagram, with the watermark and the root that the liar wants to show. */
    private DatagramWriter open(Port port, DatagramReader datagram, boolean colludes, @Nullable Request cause) {
        DatagramWriter altered = Scratch.get().writer();
        altered.header(
                        datagram.sender(),
                        datagram.group(),
                        datagram.rosterDigest(),
                        datagram.watermark(),
                        datagram.root())
                .reach(datagram.reach());
        if (colludes) {
            long claimed = watermark.at(port.nowNanos());
            altered.state(claimed, matches(port) && cause != null ? cause.root : FalseWatermark.rootOfNothing(claimed));
        } else if (behaviour.includes(Behaviour.HIDING) && (cause != null || behaviour != Behaviour.RIGGING_QUIETLY)) {
            altered.state(
                    datagram.watermark(),
                    cause != null
                            ? cause.root
                            : frozen.root(datagram.reach(), Scratch.get().hasher()));
        }
        return altered;
    }

    /** Returns whether this datagram of a colluding liar agrees with its receiver. */
    private static boolean matches(Port port) {
        return port.sequence() % 2 == 0;
    }

    /** Returns whether to show the false watermark. A liar that also hides does so in alternate periods. */
    private boolean colludes(Port port) {
        return behaviour == Behaviour.COLLUDING
                || (behaviour == Behaviour.ALL && watermark.isInOddStep(port.nowNanos()));
    }

    /** Returns whether to turn an ack into a nack, because the agent only relays it. */
    private boolean denies(@Nullable Request cause) {
        boolean relays = cause == null || !cause.pings;
        return relays && (behaviour.includes(Behaviour.ACCUSING) || behaviour.includes(Behaviour.COLLUDING));
    }

    /** Returns a message as a liar that withholds entries sends it, or null to drop it. */
    private @Nullable Message withhold(Message message) {
        if (!dialsBack()
                && message instanceof Message.Extension(Bytes body)
                && PathMessage.read(body) instanceof PathMessage.Response honest) {
            return new PathMessage.Response(
                            honest.nonce(), honest.slot(), honest.advertised(), honest.advertised(), List.of())
                    .wrap();
        }
        boolean hides = behaviour.includes(Behaviour.HIDING);
        if (!hides && behaviour != Behaviour.SILENT) {
            return behaviour == Behaviour.FLOODING && message instanceof Message.Push ? null : message;
        }
        return switch (message) {
            case Message.Push _,
                    Message.Offer _,
                    Message.Fragment _,
                    Message.Chunk _,
                    Message.Nodes _,
                    Message.Leaves _ -> null;
            case Message.Digest _, Message.Same _, Message.Want _, Message.Fetch _ -> hides ? message : null;
            case Message.Differs differs -> hides ? new Message.Same(differs.exchange()) : null;
            case Message.Extension(Bytes body) ->
                switch (body.first()) {
                    case Family.SPREAD ->
                        hides && !(SpreadCodec.read(body) instanceof SpreadMessage.Carry) ? message : null;
                    case Family.GATHER, Family.INDEX, Family.VALUES -> hides ? message : null;
                    case Family.CENSUS -> null;
                    default -> message;
                };
            default -> message;
        };
    }
}
