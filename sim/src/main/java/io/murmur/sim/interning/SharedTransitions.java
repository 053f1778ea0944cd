package io.murmur.sim.interning;

import static io.murmur.protocol.random.SplitMix64.mix;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import io.murmur.protocol.host.Transitions;
import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.roster.Member;
import io.murmur.protocol.roster.Roster;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.Limits;
import io.murmur.protocol.state.State;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Caches state transitions, so that agents that make the same one share the result and its hashes. Equal states can
 * differ in their history, so an agent with a different history gets its own state around the shared trie. The result
 * therefore never depends on which agent ran first.
 */
final class SharedTransitions implements Transitions {
    private static final int TRANSITIONS_MAX = 65_536;

    private final Cache<Key, Transition> cache;

    /** The cache key: the previous root and limits, and a digest of the new entries. */
    private record Key(Hash before, Limits limits, Hash fresh) {}

    private record Transition(State before, State after) {}

    private final SharedRosters rosters;

    /** A shard's last transition by one entry, which its next agent most likely repeats. */
    private record Last(State before, Entry entry, State after) {}

    private @Nullable Last last;

    /** Creates caches sized for the swarm. */
    SharedTransitions(int agents) {
        this(Caffeine.newBuilder().maximumSize(TRANSITIONS_MAX).build(), new SharedRosters(agents));
    }

    private SharedTransitions(Cache<Key, Transition> cache, SharedRosters rosters) {
        this.cache = cache;
        this.rosters = rosters;
    }

    /** Returns an instance for one shard, with the same caches. */
    SharedTransitions forShard() {
        return new SharedTransitions(cache, rosters);
    }

    @Override
    @SuppressWarnings("ReferenceEquality") // equal states may have different histories
    public State apply(State before, List<Entry> fresh, Hasher hasher) {
        if (fresh.size() != 1) {
            return find(before, fresh, hasher);
        }
        Entry entry = fresh.getFirst();
        if (last == null || last.before != before || last.entry != entry) {
            last = new Last(before, entry, find(before, fresh, hasher));
        }
        return last.after;
    }

    @SuppressWarnings("ReferenceEquality") // equal states may have different histories
    private State find(State before, List<Entry> fresh, Hasher hasher) {
        Key key = new Key(before.root(hasher), before.limits(), digest(fresh));
        Transition cached = cache.getIfPresent(key);
        if (cached == null) {
            State computed = before.apply(fresh);
            Transition mine = new Transition(before, computed);
            cached = cache.asMap().putIfAbsent(key, mine);
            if (cached == null || cached.before == before) {
                return cached == null ? computed : cached.after;
            }
        }
        return cached.before == before ? cached.after : before.followedBy(cached.after);
    }

    @Override
    public Roster apply(Roster before, Member claim) {
        return rosters.apply(before, claim);
    }

    @Override
    public Roster share(Roster roster) {
        return rosters.share(roster);
    }

    /** Digests entries including their seals, which no other hash covers but which agents forward. */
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
