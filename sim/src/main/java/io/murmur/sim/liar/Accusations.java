package io.murmur.sim.liar;

import static io.murmur.protocol.state.Millis.NANOS_PER_MILLI;

import io.murmur.protocol.agent.Agent;
import io.murmur.protocol.random.SplitMix64;
import io.murmur.protocol.roster.Address;
import io.murmur.protocol.roster.Member;
import io.murmur.protocol.roster.Status;
import io.murmur.protocol.wire.Message;
import io.murmur.sim.engine.Population;
import java.util.ArrayList;
import java.util.List;

/** False claims about members. */
final class Accusations {
    private static final int RECEIVERS = 8;
    private static final int CLAIMS_PER_DATAGRAM = 20;
    private static final int KINDS = 9;
    /** The rounds for which colluding liars accuse the same member; longer than a suspicion lasts. */
    private static final int JOINT_ROUNDS = 40;

    private static final int INVENTED_PER_TURN = 2;
    /** An address at which no agent runs. */
    private static final Address NOWHERE = Population.address(Integer.MAX_VALUE);

    private Accusations() {}

    /** Sends a few agents full datagrams of claims about their peers. */
    static void accuseAll(Turn turn) {
        for (Agent receiver : turn.victims(RECEIVERS)) {
            List<Message> claims = new ArrayList<>();
            for (int i = 0; i < CLAIMS_PER_DATAGRAM; i++) {
                Member accused = peerOf(receiver, turn.random().nextLong());
                claims.add(claim(turn, accused, peerOf(receiver, turn.random().nextLong())));
            }
            turn.send(
                    receiver,
                    turn.sender(peerOf(receiver, turn.random().nextLong()).id()),
                    claims);
        }
    }

    private static Member peerOf(Agent agent, long randomBits) {
        Member peer = agent.roster().draw(randomBits);
        return peer == null ? Turn.memberOf(agent) : peer;
    }

    private static Message claim(Turn turn, Member accused, Member witness) {
        long next = Member.following(accused.incarnation());
        long distant = (accused.incarnation() + (turn.random().nextLong() >>> 2)) & Long.MAX_VALUE;
        Address elsewhere = turn.oneIn(2) ? NOWHERE : Turn.memberOf(turn.liar()).address();
        return switch (turn.random().nextInt(KINDS)) {
            case 0 -> new Message.Update(accused.with(Status.SUSPECT), witness.id());
            case 1 -> new Message.Update(accused.with(Status.DEAD), turn.nowNanos() / NANOS_PER_MILLI);
            case 2 -> new Message.Update(accused.with(Status.LEFT), accused.id());
            case 3 -> new Message.Update(accused.with(distant, Status.DEAD), witness.id());
            case 4 ->
                new Message.Update(
                        accused.with(distant, Status.SUSPECT), turn.liar().id());
            case 5 -> new Message.Known(accused.with(next, turn.oneIn(2) ? Status.DEAD : Status.LEFT));
            case 6 -> new Message.Update(accused.with(next, Status.ALIVE).at(elsewhere), accused.id());
            case 7 -> new Message.Update(accused.with(turn.oneIn(2) ? next : distant, Status.ALIVE), accused.id());
            default -> new Message.Update(accused.with(next, Status.SUSPECT).at(elsewhere), witness.id());
        };
    }

    /** Accuses the member that all liars with the same roster accuse in this round. */
    static void accuseJointly(Turn turn) {
        Member chosen = peerOf(
                turn.liar(),
                SplitMix64.mix(turn.swarm().plan().seed(), turn.swarm().age() / JOINT_ROUNDS));
        Agent accused = turn.honestAt(chosen.address());
        if (accused == null) {
            return;
        }
        Member claimed = Turn.memberOf(accused).with(turn.oneIn(2) ? Status.SUSPECT : Status.DEAD);
        for (Agent receiver : turn.victims(RECEIVERS)) {
            if (receiver.id() != accused.id()) { // it would refute the claim
                turn.send(
                        receiver,
                        turn.liar().id(),
                        List.of(new Message.Update(claimed, turn.liar().id())));
            }
        }
    }

    /** Announces new members: live ones at the liar's address or at none, and dead ones. */
    static void invent(Turn turn) {
        Member self = Turn.memberOf(turn.liar());
        for (Agent receiver : turn.victims(INVENTED_PER_TURN)) {
            Address address = turn.oneIn(2) ? NOWHERE : self.address();
            Member invented = new Member(turn.random().nextLong() | 1, address, 0, Status.ALIVE, "", self.zone());
            Message claim = turn.anyOf(List.of(
                    new Message.Update(invented, invented.id()),
                    new Message.Known(invented),
                    new Message.Join(invented),
                    new Message.Update(invented.with(Status.DEAD), turn.nowNanos() / NANOS_PER_MILLI)));
            turn.send(receiver, turn.sender(invented.id()), List.of(claim));
        }
    }
}
