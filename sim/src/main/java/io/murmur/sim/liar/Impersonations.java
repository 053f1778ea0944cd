package io.murmur.sim.liar;

import static io.murmur.protocol.state.Millis.NANOS_PER_MILLI;

import io.murmur.protocol.agent.Agent;
import io.murmur.protocol.roster.Address;
import io.murmur.protocol.roster.Member;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.Origin;
import io.murmur.protocol.state.Scope;
import io.murmur.protocol.state.Version;
import io.murmur.protocol.wire.Bytes;
import io.murmur.protocol.wire.DatagramReader;
import io.murmur.protocol.wire.DatagramWriter;
import io.murmur.protocol.wire.Message;
import io.murmur.sim.engine.Interceptor;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/** Datagrams and entries in the name of other agents. */
final class Impersonations {
    private static final int VICTIMS = 4;
    /** A start time before that of every agent. */
    private static final long OLDEST = 1;

    private Impersonations() {}

    /** Challenges agents as their duplicate, so that they challenge the liar in return. */
    static void poseAsDuplicate(Turn turn) {
        for (Agent victim : turn.victims(VICTIMS)) {
            Member copy = Turn.memberOf(victim).at(Turn.memberOf(turn.liar()).address());
            if (turn.oneIn(2)) {
                turn.send(victim, victim.id(), List.of(new Message.Ping(1, OLDEST)));
            } else {
                turn.send(victim, turn.liar().id(), List.of(new Message.Update(copy, victim.id())));
            }
        }
    }

    /**
     * Responds to a ping that is meant for another agent: as that agent, and as the sender's older duplicate. Also
     * returns the datagram with an earlier start time, so that the sender may sign a response to its own challenge.
     */
    static void respond(Interceptor.Port port, Address to, DatagramReader request, Message.Ping ping) {
        if (ping.target() == OLDEST) {
            return; // from an accomplice
        }
        List<Message> reflected = new ArrayList<>(request.messages());
        reflected.replaceAll(message -> message.equals(ping) ? new Message.Ping(ping.sequence(), OLDEST) : message);
        respond(port, to, request, request.sender(), reflected);
        if (ping.sequence() != 0) { // 0 in a duplicate's response
            Message ack = new Message.Ack(ping.sequence());
            respond(port, to, request, ping.target(), List.of(ack));
            respond(port, to, request, request.sender(), List.of(ack, new Message.Ping(0, OLDEST)));
        }
    }

    /** Responds under an id, with a header that mirrors the request. */
    static void respond(
            Interceptor.Port port, Address to, DatagramReader request, long sender, List<Message> messages) {
        DatagramWriter response = Scratch.get().writer();
        response.header(sender, request.group(), request.rosterDigest(), request.watermark(), request.root());
        messages.forEach(response::write);
        port.countLie();
        port.send(to, response);
    }

    /** Overwrites the workload's first key in an honest agent's name, with the liar's own signature as the seal. */
    static void forgeEntries(Turn turn) {
        byte[] key = "key-0".getBytes(StandardCharsets.UTF_8);
        List<Agent> victims = turn.victims(VICTIMS);
        for (Agent victim : victims) {
            long owner = turn.anyOf(victims).id();
            Origin origin = new Origin(Version.of(turn.nowNanos() / NANOS_PER_MILLI + 1, 0), owner, Scope.SWARM);
            Entry entry = Entry.put(origin, key, key, Scratch.get().hasher());
            Message push = new Message.Push(
                    1, entry.sealed(turn.port().sign(entry.contentHash()).toArray()));
            turn.send(victim, turn.sender(owner), List.of(push, Floods.job(turn)));
        }
    }

    /** Sends a message that was meant for one agent to others, half of the time with a bit flipped. */
    static void replay(Turn turn, Message.Extension overheard) {
        List<Agent> victims = turn.victims(VICTIMS);
        for (Agent victim : victims) {
            byte[] body = overheard.body().toArray();
            if (turn.oneIn(2)) {
                body[turn.random().nextInt(body.length)] ^=
                        (byte) (1 << turn.random().nextInt(Byte.SIZE));
            }
            turn.send(victim, turn.sender(turn.anyOf(victims).id()), List.of(new Message.Extension(Bytes.of(body))));
        }
    }
}
