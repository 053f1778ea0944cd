package io.murmur.sim.liar;

import io.murmur.protocol.roster.Address;
import io.murmur.protocol.wire.Bytes;
import io.murmur.protocol.wire.DatagramReader;
import io.murmur.protocol.wire.Message;
import io.murmur.sim.engine.Interceptor;
import io.murmur.voting.Decider;
import io.murmur.voting.census.CensusMessage;
import io.murmur.voting.census.Censuses;
import io.murmur.voting.census.Places;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** What a liar that rigs a census does. Its id decides whether it hides, forges or relays. */
public final class CensusLies {
    /** A relay passes on the ballot of one place in this many. */
    private static final int RELAYED_ONE_IN = 8;

    private long floodedNanos;

    private enum Role {
        /** Sends nothing. */
        HIDE,
        /** Passes its ballots and sums off as those of another choice, and floods the asker. */
        FORGE,
        /** Sends some ballots on alone, so that later sums overlap, and withholds their receipts. */
        RELAY
    }

    private static Role role(long id) {
        return Role.values()[Math.floorMod(id, Role.values().length)];
    }

    /** Returns whether a liar needs a ballot of its own. */
    public static boolean votes(long id) {
        return role(id) == Role.FORGE;
    }

    /** Returns what a liar sends instead of a message, or null. */
    static @Nullable Message alter(long id, Bytes body) {
        return switch (role(id) == Role.FORGE ? CensusMessage.read(body) : null) {
            case CensusMessage.Ballot own ->
                new CensusMessage.Ballot(own.census(), own.choice() + 1, own.place(), own.signature()).wrap();
            case CensusMessage.Sum sum ->
                new CensusMessage.Sum(sum.census(), sum.choice() + 1, sum.places(), sum.signature()).wrap();
            case null, default -> null;
        };
    }

    /** Sends a forged sum to the asker, once in each turn in which the liar sends its ballot. */
    void onSend(Interceptor.Port port, DatagramReader datagram, Bytes body) {
        if (votes(port.agent().id())
                && floodedNanos != port.nowNanos()
                && CensusMessage.read(body) instanceof CensusMessage.Ballot own) {
            floodedNanos = port.nowNanos();
            sendSum(port, datagram, own, own.choice() + 1); // for a place that is never counted, so it must be verified
        }
    }

    static void onReceive(Interceptor.Port port, DatagramReader datagram, Bytes body) {
        if (role(port.agent().id()) == Role.RELAY
                && CensusMessage.read(body) instanceof CensusMessage.Ballot ballot
                && ballot.place().index() % RELAYED_ONE_IN == 0) {
            sendSum(port, datagram, ballot, ballot.choice());
        }
    }

    private static void sendSum(Interceptor.Port port, DatagramReader header, CensusMessage.Ballot ballot, int choice) {
        Censuses censuses = port.agent().extension() instanceof Decider decider ? decider.censuses() : null;
        Address asker = censuses == null ? null : censuses.askerOf(ballot.census());
        if (asker != null) {
            Message sum = new CensusMessage.Sum(
                            ballot.census(),
                            choice,
                            Places.of(IntStream.of(ballot.place().index())),
                            ballot.signature())
                    .wrap();
            Impersonations.respond(port, asker, header, port.agent().id(), List.of(sum));
        }
    }
}
