package io.murmur.protocol.host;

import io.murmur.protocol.roster.Member;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.Scope;
import io.murmur.protocol.wire.Bytes;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The claims, writes and probes that an {@link Extension} has queued. The agent runs them at the end of the input. */
public final class PendingActions {
    private final List<Member> claims = new ArrayList<>(1);
    private final List<Write> entries = new ArrayList<>(1);
    private final List<Long> probes = new ArrayList<>(0);
    private final List<Entry> displaced = new ArrayList<>(0);

    /**
     * A write by this agent.
     *
     * @param value null to delete the key
     * @param acknowledged whether the application already relies on it, so that a busy or leaving agent must write it
     */
    public record Write(Bytes key, @Nullable Bytes value, Scope scope, boolean acknowledged) {}

    public List<Member> claims() {
        return claims;
    }

    public List<Write> entries() {
        return entries;
    }

    /** Returns the entries to reinstate. */
    public List<Entry> displaced() {
        return displaced;
    }

    /** Returns the ids of the members to probe. */
    public List<Long> probes() {
        return probes;
    }
}
