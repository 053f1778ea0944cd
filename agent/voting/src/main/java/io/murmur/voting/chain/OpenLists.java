package io.murmur.voting.chain;

import io.murmur.protocol.host.AgentContext;
import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.wire.Bytes;
import io.murmur.voting.agreement.Block;
import io.murmur.voting.agreement.VoterSet;
import io.murmur.voting.epoch.Epoch;
import io.murmur.voting.epoch.SignedEpoch;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The voters' lists of old questions that are still open. An agent that missed or pruned blocks cannot know whether an
 * old question has a result. It trusts voters with more than a third of the weight, since one of them is honest.
 *
 * <p>Voters publish their lists at checkpoints, two fifths of the retained blocks apart, and list the questions from
 * before the previous checkpoint. So every open question is either listed or newer than the oldest certificate in the
 * state.
 */
public final class OpenLists {

    /** The maximum number of entries per voter, enough for all open questions. */
    private static final int PARTS_MAX = 32;

    private final AgentContext local;
    private final Bytes publicKey;
    private final Epochs epochs;
    private final int checkpointBlocks;
    private final Map<Bytes, Published> lists = new LinkedHashMap<>();

    // the tally is cached, since lists are read far more often than they change
    private List<Published> tallied = List.of();
    private Set<Hash> confirmed = new HashSet<>();
    private final Set<Hash> confirmedForAll = new HashSet<>();

    /** A list, with the public key of its writer. */
    private record Published(OpenList list, Epoch epoch, Bytes writer) {}

    public OpenLists(AgentContext local, DecisionSettings settings, Bytes publicKey, Epochs epochs) {
        this.local = local;
        this.publicKey = publicKey;
        this.epochs = epochs;
        this.checkpointBlocks = 2 * settings.blocksKept() / 5;
    }

    /** Handles a list's entry. */
    public void onEntry(Entry entry) {
        Bytes key = Bytes.of(entry.keyBytes());
        OpenList list = OpenList.read(Bytes.of(entry.value()));
        SignedEpoch of = list == null ? null : epochs.of(list.epoch());
        lists.remove(key);
        if (list == null || of == null || list.voter() >= of.epoch().voters().size()) {
            return;
        }
        Bytes writer = of.epoch().voters().get(list.voter()).key();
        Hash identity = VoterDirectory.identity(writer, local.tools().hasher());
        if (IntStream.range(0, PARTS_MAX).anyMatch(part -> key(identity, part).equals(key))) {
            lists.put(key, new Published(list, of.epoch(), writer));
        }
    }

    private static Bytes key(Hash identity, int part) {
        return Bytes.of(DecisionNames.key(identity, DecisionNames.OPEN + part));
    }

    /** Returns the questions that are known to have no result before a position. */
    public Set<Hash> confirmed(Chain chain, ChainPosition position) {
        List<Published> usable = usable(chain, position.height() - 1).toList();
        if (!usable.equals(tallied)) {
            tallied = usable;
            confirmedForAll.clear();
            usable.stream().map(Published::epoch).distinct().forEach(this::tally);
            confirmed = new HashSet<>(confirmedForAll);
            usable.stream().filter(this::isOwn).forEach(own -> confirmed.addAll(own.list.questions()));
        }
        return confirmed;
    }

    /** Returns whether the lists prove a question open to every agent, and not just to the writer of one list. */
    public boolean isConfirmedForAll(Chain chain, Hash question) {
        return confirmed(chain, chain.position(chain.recent())).contains(question)
                && confirmedForAll.contains(question);
    }

    /** Returns whether voters with more than a third of the weight have published lists without a question. */
    public boolean isOmitted(Chain chain, Hash question) {
        BitSet omitting = new BitSet();
        BitSet listing = new BitSet();
        usable(chain, chain.recent()).forEach(each -> {
            int voter = chain.epoch().voter(each.writer);
            if (voter >= 0) {
                (each.list.questions().contains(question) ? listing : omitting).set(voter);
            }
        });
        omitting.andNot(listing);
        VoterSet voters = chain.voters();
        return voters.hasHonest(omitting.stream().mapToLong(voters::weight).sum());
    }

    /** Returns the lists that refer to blocks of this chain at or above a height. */
    private Stream<Published> usable(Chain chain, long from) {
        return lists.values().stream().filter(each -> {
            Block block = chain.block(each.list.height());
            return block != null
                    && block.height() >= from
                    && block.epoch() == each.list.epoch()
                    && block.hash().equals(each.list.block());
        });
    }

    private boolean isOwn(Published published) {
        return published.writer.equals(publicKey);
    }

    private void tally(Epoch epoch) {
        Map<Hash, BitSet> listedBy = new HashMap<>();
        for (Published each : tallied) {
            int voter = epoch.voter(each.writer);
            if (voter >= 0) {
                each.list
                        .questions()
                        .forEach(id ->
                                listedBy.computeIfAbsent(id, _ -> new BitSet()).set(voter));
            }
        }
        VoterSet voters = epoch.voterSet();
        listedBy.forEach((id, by) -> {
            if (voters.hasHonest(by.stream().mapToLong(voters::weight).sum())) {
                confirmedForAll.add(id);
            }
        });
    }

    /** Returns the height of the last checkpoint. */
    public long checkpoint(Chain chain) {
        return chain.height() - chain.height() % checkpointBlocks;
    }

    /**
     * Publishes this voter's list, unless it has listed all old questions since the last checkpoint.
     *
     * @param undecided the questions that this agent knows to have no result
     * @param defers whether it defers any question. Even an empty list then shows others that it will not decide it.
     */
    public void publish(Chain chain, Stream<OpenQuestion> undecided, boolean defers) {
        Block last = chain.block(chain.height() - 1);
        SignedEpoch of = last == null ? null : epochs.of(last.epoch());
        int self = of == null ? -1 : of.epoch().voter(publicKey);
        long checkpoint = checkpoint(chain);
        if (last == null || self < 0 || checkpoint <= checkpointBlocks) {
            return;
        }
        ChainPosition previous = chain.position(checkpoint - checkpointBlocks);
        List<Hash> old = undecided
                .filter(question -> !chain.isAfter(question.origin(), previous))
                .map(OpenQuestion::id)
                .limit((long) PARTS_MAX * OpenList.QUESTIONS_MAX)
                .toList();
        List<Published> own = usable(chain, checkpoint - 1).filter(this::isOwn).toList();
        Set<Hash> listed =
                own.stream().flatMap(each -> each.list.questions().stream()).collect(Collectors.toSet());
        if (!listed.containsAll(old) || (defers && own.isEmpty())) {
            write(last, self, old);
        }
    }

    private void write(Block last, int self, List<Hash> questions) {
        Hash identity = VoterDirectory.identity(publicKey, local.tools().hasher());
        for (int from = 0; from < Math.max(1, questions.size()); from += OpenList.QUESTIONS_MAX) {
            List<Hash> part = questions.subList(from, Math.min(questions.size(), from + OpenList.QUESTIONS_MAX));
            OpenList list = new OpenList(last.epoch(), self, last.height(), last.hash(), part);
            local.write(key(identity, from / OpenList.QUESTIONS_MAX), list.encode());
        }
    }

    /** Drops the lists of blocks that are no longer recent, and deletes this agent's own from the state. */
    public void expire(Chain chain) {
        Predicate<Published> isExpired = each -> each.list.height() < chain.recent();
        lists.forEach((key, each) -> {
            if (isExpired.test(each) && isOwn(each)) {
                local.write(key, null);
            }
        });
        lists.values().removeIf(isExpired);
    }
}
