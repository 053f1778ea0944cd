package io.murmur.sim.engine;

import static io.murmur.protocol.random.SplitMix64.mix;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import io.murmur.protocol.host.Transitions;
import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.roster.Member;
import io.murmur.protocol.roster.Roster;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.State;
import java.util.List;

/**
 * Lets agents that make the same transition share the resulting state, so that its hashes are computed once. Equal
 * states may differ only in what they remember of their past. An agent that came another way therefore gets a state of
 * its own around the same trie. So the outcome never depends on which agent came first.
 */
final class SharedTransitions implements Transitions {
    private static final int STEPS_MAX = 65_536;

    private final Cache<Step, Taken> memory =
            Caffeine.newBuilder().maximumSize(STEPS_MAX).build();

    /** The key of a transition: the content before, the new entries, and the watermark. */
    private record Step(Hash before, Hash fresh, long watermark) {}

    private record Taken(State before, State after) {}

    private final SharedRosters rosters;

    /** Remembers the steps of a swarm of so many agents. */
    SharedTransitions(int agents) {
        rosters = new SharedRosters(agents);
    }

    @Override
    @SuppressWarnings("ReferenceEquality") // equal states may have different pasts; only the very same has the same
    public State apply(State before, List<Entry> fresh, long theirWatermark, Hasher hasher) {
        Step step = new Step(before.root(hasher), digest(fresh), theirWatermark);
        Taken taken = memory.getIfPresent(step);
        if (taken == null) {
            State computed = before.apply(fresh, theirWatermark);
            Taken mine = new Taken(before, computed);
            taken = memory.asMap().putIfAbsent(step, mine);
            if (taken == null || taken.before == before) {
                return taken == null ? computed : taken.after;
            }
        }
        return taken.before == before ? taken.after : before.followedBy(taken.after);
    }

    @Override
    public Roster apply(Roster before, Member claim) {
        return rosters.apply(before, claim);
    }

    /** Returns a digest of entries with their seals. No other hash covers seals, but agents pass them on. */
    private static Hash digest(List<Entry> fresh) {
        long a = fresh.size();
        long b = 1;
        for (Entry entry : fresh) {
            Hash hash = entry.hash();
            a = mix(a, hash.prefix());
            b = mix(b, mix(hash.hashCode(), entry.version(), sealed(entry)));
        }
        return Hash.of(a, b, 0, 0);
    }

    private static long sealed(Entry entry) {
        long seal = entry.sealLength();
        if (seal > 0) {
            for (byte each : entry.seal()) {
                seal = seal * 31 + each;
            }
        }
        return seal;
    }
}
