package io.murmur.voting.chain;

import io.murmur.protocol.host.AgentContext;
import io.murmur.protocol.identity.IdentitySigner;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.Scope;
import io.murmur.protocol.wire.Bytes;
import io.murmur.protocol.wire.RecordReader;
import io.murmur.protocol.wire.RecordWriter;
import io.murmur.voting.epoch.SignedEpoch;
import io.murmur.voting.epoch.Support;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * Finds out which voters support the weight rule with factors. Voters announce it only on request, so a swarm that never
 * asks has no such entries. Other agents stay silent, so that one request cannot make a whole swarm write.
 */
public final class SupportSurvey {
    /** A request is valid for this long, and an agent responds at most once in this time. */
    private static final long PERIOD_MILLIS = 60_000;

    /** Allows for a response to an earlier request, and for clock skew. */
    private static final long FRESH_MILLIS = 2 * PERIOD_MILLIS;

    private final AgentContext local;
    private final IdentitySigner own;
    private final Epochs epochs;
    private final Passports passports;
    private long announcedMillis = -PERIOD_MILLIS;

    /**
     * The responses so far.
     *
     * @param statements their signatures are not verified
     * @param missing the public keys of the candidates without a recent statement
     */
    public record Responses(List<Support> statements, List<Bytes> missing) {}

    public SupportSurvey(AgentContext local, IdentitySigner own, Epochs epochs, Passports passports) {
        this.local = local;
        this.own = own;
        this.epochs = epochs;
        this.passports = passports;
    }

    /** Returns the key under which this agent writes a {@link #request}. */
    public byte[] requestKey() {
        return key(own.publicKey(), DecisionNames.SUPPORT_REQUEST);
    }

    /** Returns the value of a request made now. */
    public byte[] request() {
        return new RecordWriter().u64(local.wallMillis()).toArray();
    }

    /** Handles a request, whose writer may be any member. */
    public void onRequest(Entry entry) {
        RecordReader from = new RecordReader(Bytes.of(entry.value()));
        boolean isRecent = isWithin(PERIOD_MILLIS, from.u64()) && from.isComplete();
        if (isRecent
                && !isWithin(PERIOD_MILLIS, announcedMillis)
                && candidates().contains(own.publicKey())) {
            announcedMillis = local.wallMillis();
            Support support = Support.of(own, announcedMillis, local.tools().hasher());
            local.write(Bytes.of(key(own.publicKey(), DecisionNames.SUPPORT)), Support.encode(List.of(support)));
        }
    }

    public Responses responses() {
        List<Support> statements = new ArrayList<>();
        List<Bytes> missing = new ArrayList<>();
        for (Bytes candidate : candidates()) {
            Entry entry = local.state()
                    .get(
                            Scope.SWARM,
                            key(candidate, DecisionNames.SUPPORT),
                            local.tools().hasher());
            List<Support> read = entry == null ? null : Support.read(Bytes.of(entry.value()));
            Support support = read == null || read.size() != 1 ? null : read.getFirst();
            if (support != null && support.key().equals(candidate) && isWithin(FRESH_MILLIS, support.millis())) {
                statements.add(support);
            } else {
                missing.add(candidate);
            }
        }
        return new Responses(List.copyOf(statements), List.copyOf(missing));
    }

    /** Returns the current voters, and the agents that the authority could name next. */
    private Set<Bytes> candidates() {
        Set<Bytes> keys = new LinkedHashSet<>();
        SignedEpoch current = epochs.current();
        if (current != null) {
            current.epoch().voters().forEach(voter -> keys.add(voter.key()));
        }
        keys.addAll(passports.eligible(local.wallMillis()));
        return keys;
    }

    private boolean isWithin(long spanMillis, long millis) {
        return millis > local.wallMillis() - spanMillis && millis < local.wallMillis() + spanMillis;
    }

    private byte[] key(Bytes agent, String name) {
        return DecisionNames.key(VoterDirectory.identity(agent, local.tools().hasher()), name);
    }
}
