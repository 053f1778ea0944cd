package io.murmur.protocol.path;

import io.murmur.protocol.host.AgentContext;
import io.murmur.protocol.path.PathMessage.Request;
import io.murmur.protocol.path.PathMessage.Response;
import io.murmur.protocol.path.Reachability.Evidence;
import io.murmur.protocol.roster.Address;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * One check of the addresses that an agent could advertise, its <i>candidates</i>. In each round it asks some
 * <i>witnesses</i> to dial them back. A response without a dial-back is evidence against a candidate. Silence is none, so
 * a partition or an overload changes no address.
 */
final class AddressCheck {
    private static final int WITNESSES = 3;

    /** Silent witnesses are replaced, but their late responses still count. */
    private static final int REMEMBERED_MAX = 12;

    private final AgentContext local;
    private final DirectAgents agents;
    /** Invariant: it only grows, so that an index in a dial-back keeps its meaning. */
    private final List<Address> candidates;
    /** The candidates beyond this many come from witnesses. */
    private final int given;
    /** The port on which the agent listens, or 0 if it takes no address from witnesses. */
    private final int port;
    /** Whether an address must be reached from outside its subnet. Neighbours behind one router reach each other. */
    private final boolean needsFar;

    private final List<Witness> witnesses = new ArrayList<>();

    private int rounds;
    private int answeredRounds;
    private int silentRounds;
    private boolean answered;

    private static final class Witness {
        final Address address;
        final long nonce;
        /** Whether it contacted this agent first. It may be badly connected itself, so it can only confirm. */
        final boolean caller;

        /** The dial-backs that have arrived, by their offset from the nonce, and those that came from another subnet. */
        final BitSet dialled = new BitSet();

        final BitSet far = new BitSet();

        @Nullable
        Response response;

        Witness(Address address, long nonce, boolean caller) {
            this.address = address;
            this.nonce = nonce;
            this.caller = caller;
        }

        /** An agent that reaches its peers only at other addresses than theirs cannot take part directly. */
        boolean counts() {
            return response != null && (caller || response.advertised().equals(address));
        }

        boolean observes(Address source) {
            return response != null && response.observed().equals(source);
        }

        /** Ignores the port. */
        boolean sees(Address candidate) {
            return response != null
                    && response.observed().high() == candidate.high()
                    && response.observed().low() == candidate.low();
        }
    }

    AddressCheck(AgentContext local, DirectAgents agents, List<Address> candidates, int port, boolean needsFar) {
        this.needsFar = needsFar;
        this.local = local;
        this.agents = agents;
        this.candidates = new ArrayList<>(candidates);
        this.given = candidates.size();
        this.port = port;
    }

    /** Sends the requests of the next round. One witness is enough unless it fails to confirm. */
    void nextRound() {
        silentRounds = answered || rounds == 0 ? 0 : silentRounds + 1;
        answered = false;
        List<Witness> responsive =
                witnesses.stream().filter(witness -> witness.response != null).toList();
        responsive.forEach(this::request);
        for (Witness witness : responsive) {
            if (witness.response != null && !witness.counts()) {
                ask(witness.response.advertised().relay(), false);
            }
        }
        int wanted = rounds++ == 0 ? 1 : Math.max(WITNESSES - responsive.size(), Math.min(silentRounds, 1));
        Set<Address> asked = new HashSet<>();
        responsive.forEach(witness -> asked.add(witness.address));
        for (int i = 0; i < wanted; i++) {
            // a new agent must be reachable from its seeds, and not just from its neighbours
            Address seed = local.peers() == 0 && (silentRounds == 0 || i == 0) ? agents.seed() : null;
            Address drawn = seed != null ? seed : agents.draw(silentRounds > 0 || local.peers() == 0, asked::contains);
            if (drawn != null && asked.add(drawn)) {
                ask(drawn, false);
            }
        }
        Address distant = needsFar && rounds > 1
                ? agents.draw(true, each -> asked.contains(each) || agents.areNeighbours(each, candidates.getFirst()))
                : null;
        if (distant != null) {
            ask(distant, false);
        }
    }

    /** Sends a request to an agent, unless it has responded already. */
    void ask(Address address, boolean caller) {
        Witness witness = find(known -> known.address.equals(address));
        if (witness == null) {
            if (witnesses.size() == REMEMBERED_MAX) {
                witnesses.remove(
                        Objects.requireNonNullElse(find(known -> known.response == null), witnesses.getFirst()));
            }
            witness = new Witness(address, local.nonce(), caller);
            witnesses.add(witness);
        }
        if (witness.response == null) {
            request(witness);
        }
    }

    private void request(Witness witness) {
        assert candidates.size() <= PathMessage.ADDRESSES_MAX : "a request that witnesses reject";
        assert witnesses.size() <= REMEMBERED_MAX : "too many witnesses";
        new Request(witness.nonce, 0, candidates).send(local, witness.address, false);
    }

    private @Nullable Witness find(Predicate<Witness> wanted) {
        return witnesses.stream().filter(wanted).findFirst().orElse(null);
    }

    /** Returns false if the response is not for this check. */
    boolean onResponse(Response response) {
        Witness witness = find(known -> known.nonce == response.nonce());
        if (witness == null) {
            return false;
        }
        Address seen = response.observed();
        if (witness.response == null
                && port != 0
                && !seen.isRelayed()
                && (!witness.caller || seen.isIpv4() == candidates.getFirst().isIpv4())) {
            addCandidate(new Address(seen.high(), seen.low(), port));
            if (witness.caller) {
                addCandidate(seen); // a forwarded port, and not a mapping that will expire
            }
        }
        if (!witness.caller) {
            agents.learn(witness.address);
        }
        witness.response = response;
        answeredRounds += answered ? 0 : 1;
        answered = true;
        return true;
    }

    private void addCandidate(Address address) {
        if (candidates.size() < PathMessage.ADDRESSES_MAX && !candidates.contains(address)) {
            candidates.add(address);
        }
    }

    /** A dial-back from a witness's own port is not unsolicited, because the request has opened the way. */
    void onDialBack(long nonce, Address from) {
        Witness witness = find(known -> Long.compareUnsigned(nonce - known.nonce, 2 * PathMessage.ADDRESSES_MAX) < 0);
        if (witness == null) {
            return;
        }
        int offset = (int) (nonce - witness.nonce);
        if (offset >= PathMessage.ADDRESSES_MAX) {
            witness.dialled.set(offset);
        } else if (offset < candidates.size() && !from.equals(witness.address)) {
            witness.dialled.set(offset);
            witness.far.set(offset, !agents.areNeighbours(from, candidates.get(offset)));
        }
    }

    /** The witness's own port must get through too. A stale NAT entry may still lead that to a former container. */
    private boolean reaches(Witness witness, int index) {
        return witness.counts()
                && witness.dialled.get(index)
                && (witness.dialled.get(PathMessage.ADDRESSES_MAX + index) || witness.observes(candidates.get(index)));
    }

    /** Returns the number of rounds in which any witness responded. */
    int answeredRounds() {
        return answeredRounds;
    }

    /** Returns the number of rounds since the last of those. */
    int silentRounds() {
        return answered ? 0 : silentRounds;
    }

    /** Returns whether any witness has reached an address. Liars therefore cannot take an agent off its address. */
    boolean confirms(Address address) {
        return isReached(address, needsFar);
    }

    boolean isReached(Address address, boolean fromFar) {
        int index = candidates.indexOf(address);
        return index >= 0 && find(witness -> reaches(witness, index) && (!fromFar || witness.far.get(index))) != null;
    }

    /** Returns whether a neighbour has reached an address, and no witness in another subnet has failed to. */
    boolean isUndisputed(Address address) {
        return isReached(address, false)
                && find(witness -> !witness.caller
                                && witness.counts()
                                && !agents.areNeighbours(witness.address, address)
                                && !reaches(witness, candidates.indexOf(address)))
                        == null;
    }

    /** Returns a candidate that all witnesses have reached, or null. One of several cannot make it up. */
    @Nullable
    Address agreed() {
        List<Witness> counted = witnesses.stream().filter(Witness::counts).toList();
        return IntStream.range(0, counted.isEmpty() ? 0 : candidates.size())
                .filter(index -> counted.stream().allMatch(witness -> reaches(witness, index)))
                .filter(index -> index < given
                        || counted.stream()
                                        .filter(witness -> witness.sees(candidates.get(index)))
                                        .count()
                                >= Math.min(2, counted.size()))
                .mapToObj(candidates::get)
                .findFirst()
                .orElse(null);
    }

    /** Returns whether a witness receives this agent's datagrams from an address. */
    boolean isSource(Address address) {
        return find(witness -> witness.counts() && witness.observes(address)) != null;
    }

    /** Returns what a witness has reported, or null if only callers have responded. */
    @Nullable
    Evidence evidence() {
        Witness direct = find(witness -> !witness.caller && witness.counts() && !reaches(witness, 0));
        Witness any = direct != null ? direct : find(witness -> !witness.caller && witness.response != null);
        return any == null || any.response == null
                ? null
                : new Evidence(any.address, any.response.advertised(), any.response.observed());
    }
}
