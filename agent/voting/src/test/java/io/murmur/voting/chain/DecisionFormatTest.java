package io.murmur.voting.chain;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.wire.Bytes;
import io.murmur.voting.epoch.Epoch;
import io.murmur.voting.proof.AskedQuestion;
import io.murmur.voting.proof.Question;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** The stored records and the entries of decisions stay readable. */
class DecisionFormatTest {

    private static final Hash DECIDED = Hash.parse("094e5994d3ccea6c3472aad95bf458e08c392de2c1134ab695e10f3ff48de311");
    private static final Hash CANCELLED =
            Hash.parse("61c96c032f6a41ffcf665d09e95740a3b2cb1d41727be5497ea8205a2393d260");

    private final Hasher hasher = new Hasher();

    private static Bytes bytes(String hex) {
        return Bytes.of(HexFormat.of().parseHex(hex.replace(" ", "")));
    }

    /** Returns the map {@code decisions} of a store that release 0.2 wrote. */
    private static Map<String, Bytes> released() throws IOException {
        try (InputStream in = DecisionFormatTest.class.getResourceAsStream("records-a3b3cb8.txt")) {
            assertNotNull(in);
            return new String(in.readAllBytes(), StandardCharsets.US_ASCII)
                    .lines()
                    .collect(Collectors.toMap(
                            line -> line.substring(0, line.indexOf(' ')),
                            line -> bytes(line.substring(line.indexOf(' '))),
                            (one, _) -> one,
                            TreeMap::new));
        }
    }

    private Chain open(Map<String, Bytes> records) {
        Epoch first = Objects.requireNonNull(Epochs.first(records, hasher)).epoch();
        Chain chain = new Chain(first, DecisionSettings.LOCAL, hasher);
        records.putAll(chain.restore(records));
        records.values().removeIf(value -> value.length() == 0);
        return chain;
    }

    @Test
    void theRecordsOfAnEarlierReleaseOpenIntactAndGetTheirHeights() throws IOException {
        Map<String, Bytes> records = released();

        for (Chain chain : List.of(open(records), open(records))) {
            assertEquals(2, chain.height());
            assertEquals(ChainPosition.START, chain.complete());
            assertEquals(Set.of(DECIDED, CANCELLED), chain.questions().keySet());
            assertTrue(chain.isClosed(DECIDED));
            assertEquals(1, chain.closedAt(CANCELLED));
        }
    }

    @Test
    void aGapOfAnEarlierReleaseBecomesTheHorizon() throws IOException {
        Map<String, Bytes> records = released();
        records.remove("certificate/0");
        records.put("gap", bytes("0000000000000100"));

        assertEquals(new ChainPosition(1, 256), open(records).horizon());
        assertEquals(bytes("0000000000000001 0000000000000100"), records.get("horizon"));
        assertEquals(new ChainPosition(1, 256), open(records).horizon());
    }

    @Test
    void aClosedQuestionKeepsTheAnchorOfABlockThatIsGone() throws IOException {
        Map<String, Bytes> records = released();
        records.remove("certificate/0");
        records.put("closed/" + DECIDED.hex(), bytes("0000000000000000 0000000000000100 f0000000000000ab"));

        Chain chain = open(records);

        assertTrue(chain.isAfter(new QuestionOrigin(0, 1, 0xF000_0000_0000_00ABL), ChainPosition.START));
        assertFalse(chain.isAfter(new QuestionOrigin(0, 1, 0xAB), ChainPosition.START));
    }

    @Test
    void aListOfOpenQuestionsKeepsItsEncoding() {
        Bytes encoded = bytes("01 00010000 0003 0000000000000198" + CANCELLED.hex() + "0001" + DECIDED.hex());
        OpenList list = new OpenList(65_536, 3, 408, CANCELLED, List.of(DECIDED));

        assertEquals(list, OpenList.read(encoded));
        assertEquals(encoded, list.encode());
        assertNull(OpenList.read(encoded.part(0, encoded.length() - 1)));
    }

    @Test
    void theNameOfAQuestionKeepsItsForm() {
        String name = "murmur/question/1700000000000/12/f0000000000000ab/mine";
        QuestionOrigin origin = new QuestionOrigin(1_700_000_000_000L, 12, 0xF000_0000_0000_00ABL);

        assertEquals(name, origin.name("mine"));
        assertEquals(origin, QuestionOrigin.of(name, Long.MAX_VALUE));
        assertEquals(new QuestionOrigin(5, -1, 0), QuestionOrigin.of("murmur/question/mine", 5));
    }

    @Test
    void aCancellationKeepsItsEncodingAndIsNoQuestionToAnEarlierRelease() {
        AskedQuestion asked = new AskedQuestion(DECIDED, Bytes.NONE, new Question("q", List.of("a", "b"), 9), 0);

        Bytes encoded = QuestionEntry.cancellation(new OpenQuestion(asked, new QuestionOrigin(7, 0, 0)));

        assertEquals(bytes("02 0000000000000007 01 0000000000000009 000171 02 000161 000162"), encoded);
        assertNull(Question.read(encoded));
    }
}
