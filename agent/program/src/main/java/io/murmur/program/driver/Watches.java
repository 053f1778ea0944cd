package io.murmur.program.driver;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.murmur.program.Change;
import io.murmur.program.Context;
import io.murmur.protocol.agent.Agent;
import io.murmur.protocol.expiry.ExpiryIndex;
import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.Kind;
import io.murmur.protocol.state.Scope;
import io.murmur.protocol.state.State;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Finds the changes to watched keys by comparing the agent's state with the one last seen. States are immutable and
 * share their structure, so this costs as much as has changed, and needs no queue that could overflow.
 */
final class Watches {
    private static final Comparator<Entry> OLDEST_FIRST =
            Comparator.comparingLong(Entry::version).thenComparing(Entry::key);

    private String[] prefixes = {};
    /** How many of the prefixes have had their existing keys delivered. */
    private int listed;

    private State seen;
    private ExpiryIndex seenExpiries;
    /** The keys that expired or were revived since, which leaves their entries unchanged. Null if there are none. */
    private @Nullable Set<Hash> expired;

    Watches(Agent agent) {
        seen = agent.state();
        seenExpiries = agent.expiries();
    }

    void add(String prefix) {
        if (!Arrays.asList(prefixes).contains(prefix)) {
            if (prefixes.length == Context.NAMES_MAX) {
                throw new IllegalArgumentException("a program watches at most " + Context.NAMES_MAX + " prefixes");
            }
            prefixes = Arrays.copyOf(prefixes, prefixes.length + 1);
            prefixes[prefixes.length - 1] = prefix;
        }
    }

    void onExpiry(Entry entry) {
        expired = expired == null ? new TreeSet<>() : expired;
        expired.add(entry.key());
    }

    @SuppressWarnings("ReferenceEquality") // states are immutable
    boolean isCurrent(Agent agent) {
        return seen == agent.state() && listed == prefixes.length && expired == null;
    }

    /** Returns the changes since the last call, oldest first. */
    List<Change> poll(Agent agent) {
        State state = agent.state();
        List<Entry> candidates = new ArrayList<>();
        boolean lists = listed < prefixes.length;
        if (lists) {
            state.trie().forEach(candidates::add);
        } else if (expired != null) {
            expired.stream()
                    .map(state::get)
                    .filter(entry -> entry != null && entry.equals(seen.get(entry.key())))
                    .forEach(candidates::add);
        }
        seen.trie().forEachChange(state.trie(), (before, after) -> {
            if (after == null || !lists) {
                candidates.add(after == null ? Objects.requireNonNull(before) : after);
            }
        });
        candidates.sort(OLDEST_FIRST);
        List<Change> changes = new ArrayList<>();
        for (Entry entry : candidates) {
            Change change = change(entry, agent);
            if (change != null) {
                changes.add(change);
            }
        }
        seen = state;
        seenExpiries = agent.expiries();
        listed = prefixes.length;
        expired = null;
        return changes;
    }

    /** Returns null if the key is not watched, or if the program already knows its value. */
    private @Nullable Change change(Entry entry, Agent agent) {
        byte[] bytes = entry.keyBytes();
        if (isBinary(bytes)) {
            return null;
        }
        String key = new String(bytes, UTF_8);
        int prefix = 0;
        while (prefix < prefixes.length && !key.startsWith(prefixes[prefix])) {
            prefix++;
        }
        Entry before = prefix < listed ? visible(seen.get(entry.key()), seenExpiries) : null;
        Entry now = visible(agent.state().get(entry.key()), agent.expiries());
        if (prefix == prefixes.length || (now == null ? before == null : now.equals(before))) {
            return null;
        }
        return new Change(
                entry.scope() == Scope.SWARM ? io.murmur.program.Scope.SWARM : io.murmur.program.Scope.GROUP,
                key,
                now == null ? null : new String(now.value(), UTF_8),
                HexFormat.of().toHexDigits(entry.owner()));
    }

    /** Returns whether a key is in the range of owned keys and of the agents' internal entries. */
    static boolean isBinary(byte[] key) {
        return key[0] == 0;
    }

    /** Returns the entry if a program can read its value, otherwise null. */
    static @Nullable Entry visible(@Nullable Entry entry, ExpiryIndex expiries) {
        return entry != null && entry.kind() == Kind.INLINE && !expiries.isExpired(entry) ? entry : null;
    }
}
