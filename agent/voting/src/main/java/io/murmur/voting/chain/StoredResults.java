package io.murmur.voting.chain;

import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.wire.Bytes;
import io.murmur.voting.agreement.Block;
import io.murmur.voting.agreement.QuestionResult;
import io.murmur.voting.proof.AskedQuestion;
import io.murmur.voting.proof.Certificate;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.LongPredicate;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * The certificates that an agent can serve, with the texts of their questions. Agents without a vote cannot evict the
 * results of voters, and an author that floods the swarm evicts its own results first.
 *
 * <p>Methods add the records to persist to their parameter {@code changes}.
 */
final class StoredResults {

    private static final String CERTIFICATE = "certificate/";
    private static final String QUESTION = "question/";

    private final int blocksKept;
    private final LongPredicate isVoter;
    private final TreeMap<Long, Certificate> certificates = new TreeMap<>();
    private final Map<Hash, AskedQuestion> questions = new HashMap<>();

    /** {@code isVoter} tests an agent's id. */
    StoredResults(int blocksKept, LongPredicate isVoter) {
        this.blocksKept = blocksKept;
        this.isVoter = isVoter;
    }

    /** Returns the certificates by height. */
    NavigableMap<Long, Certificate> certificates() {
        return certificates;
    }

    Map<Hash, AskedQuestion> questions() {
        return questions;
    }

    void add(Certificate certificate, Map<String, Bytes> changes) {
        certificates.put(certificate.block().height(), certificate);
        changes.put(CERTIFICATE + certificate.block().height(), certificate.encode());
    }

    /** Stores the text of a question if its result is retained. */
    void add(AskedQuestion question, Map<String, Bytes> changes) {
        if (!questions.containsKey(question.id()) && hasResult(question.id())) {
            questions.put(question.id(), question);
            changes.put(QUESTION + question.id().hex(), question.encode());
        }
    }

    private boolean hasResult(Hash question) {
        return certificates.descendingMap().values().stream()
                .flatMap(certificate -> certificate.block().results().stream())
                .anyMatch(result -> result.question().equals(question));
    }

    void remove(Block block, Map<String, Bytes> changes) {
        certificates.remove(block.height());
        changes.put(CERTIFICATE + block.height(), Bytes.NONE);
        for (QuestionResult result : block.results()) {
            questions.remove(result.question());
            changes.put(QUESTION + result.question().hex(), Bytes.NONE);
        }
    }

    /**
     * Prunes old blocks. Only blocks with a voter's question age the others, and at most twice {@code blocksKept}
     * remain.
     *
     * @param recent blocks at or above this height are always retained
     */
    void trim(long recent, Map<String, Bytes> changes) {
        if (certificates.size() <= blocksKept) {
            return;
        }
        List<Block> ofVoters = blocks(Long.MAX_VALUE).filter(this::isOfVoter).toList();
        if (ofVoters.size() >= blocksKept) {
            long first = ofVoters.get(ofVoters.size() - blocksKept).height();
            blocks(Math.min(first, recent)).toList().forEach(block -> remove(block, changes));
        }
        while (certificates.size() > 2 * blocksKept) {
            remove(ofBusiestAuthor(recent), changes);
        }
    }

    /** Returns the oldest block below a height whose authors have the most retained results. */
    private Block ofBusiestAuthor(long below) {
        Map<Long, Long> counts = blocks(Long.MAX_VALUE)
                .flatMap(block -> authors(block).boxed())
                .collect(Collectors.groupingBy(author -> author, Collectors.counting()));
        Block found = certificates.firstEntry().getValue().block();
        long most = 0;
        for (Block block : blocks(below).filter(each -> !isOfVoter(each)).toList()) {
            long count = authors(block)
                    .map(author -> counts.getOrDefault(author, 0L))
                    .min()
                    .orElse(0);
            if (count > most) {
                most = count;
                found = block;
            }
        }
        return found;
    }

    private Stream<Block> blocks(long below) {
        return certificates.headMap(below).values().stream().map(Certificate::block);
    }

    private boolean isOfVoter(Block block) {
        return block.results().isEmpty() || authors(block).anyMatch(isVoter);
    }

    /** Returns the author of each question of a block; 0 where the question is unknown. */
    private LongStream authors(Block block) {
        return block.results().stream().mapToLong(result -> {
            AskedQuestion asked = questions.get(result.question());
            return asked == null ? 0 : asked.author();
        });
    }

    /** Restores the state persisted before a restart. */
    void restore(Map<String, Bytes> records, Hasher hasher) {
        records.forEach((name, bytes) -> {
            Certificate certificate = name.startsWith(CERTIFICATE) ? Certificate.read(bytes, hasher) : null;
            AskedQuestion question = name.startsWith(QUESTION) ? AskedQuestion.read(bytes, hasher) : null;
            if (certificate != null) {
                certificates.put(certificate.block().height(), certificate);
            } else if (question != null) {
                questions.put(question.id(), question);
            }
        });
    }
}
