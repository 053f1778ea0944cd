package io.murmur.voting.census;

import io.murmur.protocol.host.AgentContext;
import io.murmur.protocol.host.Lifecycle;
import io.murmur.protocol.host.Reply;
import io.murmur.protocol.host.Timer;
import io.murmur.protocol.host.TimerKinds;
import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.roster.Address;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.OwnedKey;
import io.murmur.protocol.state.Scope;
import io.murmur.protocol.wire.Bytes;
import io.murmur.voting.census.proof.CensusCertificate;
import io.murmur.voting.census.proof.CensusQuestion;
import io.murmur.voting.census.proof.Roll;
import io.murmur.voting.chain.DecisionNames;
import io.murmur.voting.chain.VoteOutcome;
import io.murmur.voting.proof.Question;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * An agent's entry point to censuses. Until it sees one, the agent holds nothing else, sets no timer and sends nothing.
 */
public final class Censuses {
    /** The maximum number of open censuses that one agent has asked. */
    public static final int OPEN_PER_ASKER = 4;

    /** The maximum time that a census stays open: 30 days. */
    public static final long OPEN_MILLIS_MAX = 30 * 86_400_000L;

    /** The name of a census's entry, followed by its id. */
    static final String ENTRY_PREFIX = "murmur/census/";

    private final AgentContext local;
    private final CensusHost host;

    /** Null until a census involves this agent. */
    private @Nullable KnownCensuses known;

    private long dueNanos = Census.NEVER;
    private long turn;

    public Censuses(AgentContext local, CensusHost host) {
        this.local = local;
        this.host = host;
    }

    /** Resumes the censuses in the store and in the state. Does nothing before the agent starts. */
    public void start() {
        if (local.lifecycle() == Lifecycle.NEW) {
            return;
        }
        local.state().forEach(Scope.SWARM, entry -> {
            if (known == null && isCensus(entry)) {
                known();
            }
        });
        if (host.store().readAll().keySet().stream().anyMatch(name -> name.startsWith(CensusRecords.ASKED))) {
            known();
        }
        schedule();
    }

    static boolean isCensus(Entry entry) {
        return entry.scope() == Scope.SWARM
                && OwnedKey.isOwned(entry.keyBytes())
                && DecisionNames.of(entry).startsWith(ENTRY_PREFIX);
    }

    private KnownCensuses known() {
        if (known == null) {
            known = new KnownCensuses(
                    new CensusContext(local, host, new CensusRecords(host.store()), new WorkBudget(local)));
            known.restore();
        }
        return known;
    }

    /**
     * Opens a census of a roll that the host has loaded.
     *
     * @param nonce random; the same in a retry, which then opens no second census
     */
    public AskOutcome ask(long nowNanos, Hash roll, Question question, long nonce) {
        local.now(nowNanos);
        Roll loaded = host.roll(roll);
        Hasher hasher = local.tools().hasher();
        long openMillis = question.endMillis() - local.wallMillis();
        if (loaded == null || !loaded.header().isSignedBy(host.authority(), host.signatures(), hasher)) {
            return AskOutcome.Declined.NO_ROLL;
        }
        if (!question.equals(Question.read(question.encode())) || openMillis <= 0 || openMillis > OPEN_MILLIS_MAX) {
            return AskOutcome.Declined.INVALID_QUESTION;
        }
        CensusQuestion asked = new CensusQuestion(loaded.header(), local.id(), nonce, question);
        CensusEntry entry = new CensusEntry(
                asked.id(hasher),
                asked,
                local.wallMillis(),
                local.self().address(),
                host.signer().publicKey(),
                CensusResult.none(asked));
        AskOutcome outcome = known().ask(entry);
        publish(entry.id());
        return outcome;
    }

    /** Casts this agent's ballot. An agent cannot change its choice; repeating it has no effect. */
    public VoteOutcome vote(long nowNanos, Hash census, int choice) {
        local.now(nowNanos);
        Census found = find(census);
        VoteOutcome outcome = found == null ? VoteOutcome.NO_SUCH_QUESTION : found.vote(choice);
        if (outcome == VoteOutcome.CAST && local.tracer().hasCaller()) {
            local.observe(new CensusEvent.Voted(census));
        }
        schedule();
        return outcome;
    }

    /** The result of {@link #cancel}. */
    public enum Cancellation {
        CLOSED,
        /** The census closes once that is durable. */
        NOT_SAVED,
        /** The census is not open, or another agent asked it. */
        REFUSED
    }

    /** Withdraws a census. Repeating it retries the save. */
    public Cancellation cancel(long nowNanos, Hash census) {
        local.now(nowNanos);
        Census found = find(census);
        Asker asker = found != null && found.isOpen() ? found.asker() : null;
        if (found == null || asker == null || !asker.cancel()) {
            return Cancellation.REFUSED;
        }
        publish(census);
        return found.isOpen() ? Cancellation.NOT_SAVED : Cancellation.CLOSED;
    }

    /** Queues the write within the request. A timer that is already due would do it outside the request's trace. */
    private void publish(Hash census) {
        schedule();
        Census found = find(census);
        Asker asker = found == null ? null : found.asker();
        if (asker != null) {
            asker.advance();
        }
    }

    /** Returns the open censuses and the latest closed ones, in the order in which they became known. */
    public List<CensusView> view() {
        return known == null
                ? List.of()
                : known.all().stream().map(Census::view).toList();
    }

    /** Returns a number that changes whenever {@link #view} does. */
    public long version() {
        return known == null ? 0 : known.version();
    }

    /** Returns the certificate of a census; null unless this agent asked it and it is certified. */
    public @Nullable CensusCertificate certificate(Hash census) {
        return known == null ? null : known.certificate(census);
    }

    /** Returns where the asker of a known census receives sums, or null. */
    public @Nullable Address askerOf(Hash census) {
        Census found = find(census);
        return found == null ? null : found.entry().address();
    }

    private @Nullable Census find(Hash census) {
        return known == null ? null : known.find(census);
    }

    /** Handles an entry that is new in the state. */
    public void onEntry(Entry entry) {
        if (isCensus(entry) && local.lifecycle() != Lifecycle.NEW) {
            if (known == null) {
                known(); // reads the state, which has the entry
            } else {
                known.onEntry(entry);
            }
            schedule();
        }
    }

    /** Handles a message of the census family. One about an unknown census is dropped, and its sender retries. */
    public void receive(Bytes body, long from, Reply reply) {
        CensusMessage message = CensusMessage.read(body);
        Census census = message == null ? null : find(message.census());
        if (message == null) {
            local.observe(new CensusEvent.Rejected(from, CensusEvent.Reason.MALFORMED));
        } else if (census != null) {
            CensusMessage response = census.receive(message, from, reply.to());
            if (response != null) {
                reply.add(response.wrap());
            }
            schedule();
        }
    }

    /** Handles a timer of kind {@link TimerKinds#CENSUS}. */
    public void fire(long token) {
        if (known != null && Timer.turn(token) == turn) {
            dueNanos = Census.NEVER;
            known.advance();
            schedule();
        }
    }

    private void schedule() {
        long next = known == null ? Census.NEVER : Math.max(known.dueNanos(), local.nowNanos());
        if (next < dueNanos) {
            dueNanos = next;
            local.schedule(next - local.nowNanos(), Timer.token(TimerKinds.CENSUS, ++turn));
        }
    }

    /** Returns the id of the census that an entry publishes, or null if it publishes none. */
    public static @Nullable Hash idOf(Entry entry) {
        return isCensus(entry) ? CensusEntry.idOf(entry) : null;
    }
}
