package io.murmur.sidecar.feature.enrol;

import static io.murmur.sidecar.feature.enrol.TestIssuer.newKey;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.config.HostPort;
import io.murmur.protocol.wire.Bytes;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The text of a token that delivers keys, as people copy it. */
class JoinTokenTest {
    private final Bytes authority = newKey().publicKey();
    private final List<HostPort> seeds = List.of(new HostPort("::1", 7946), new HostPort("localhost", 1));
    private final String text = JoinToken.of(newKey(), authority, 7, seeds).text();

    private static String error(String wrong) {
        return String.valueOf(
                assertThrows(JoinException.class, () -> JoinToken.parse(wrong)).getMessage());
    }

    @Test
    void itIsOneWordThatSurvivesEditorsAndWrappedLines() throws JoinException {
        assertTrue(text.matches("[A-Za-z0-9_-]+"));
        JoinToken parsed = JoinToken.parse("\uFEFF " + text.substring(0, 60) + "\r\n  " + text.substring(60) + "\r\n");
        assertEquals(text, parsed.text());
        assertEquals(seeds, parsed.seeds());
        assertEquals(7, parsed.untilMillis());
        assertTrue(parsed.belongsTo(authority));
        assertFalse(parsed.belongsTo(newKey().publicKey()));
    }

    @Test
    void everyTruncationAndEveryTypoIsNamed() {
        int firstOfSecret = "murmur-join2-".length() + 3;
        for (int at = 1; at < text.length(); at++) {
            assertTrue(error(text.substring(0, at)).contains("truncated"), "length " + at);
            String typo = error(text.substring(0, at) + (text.charAt(at) == 'A' ? 'B' : 'A') + text.substring(at + 1));
            assertTrue(at < firstOfSecret || typo.contains("mistyped"), typo);
        }
        assertTrue(error(" \n").contains("empty"));
        assertTrue(error("hello").contains("no join token"));
    }

    @Test
    void whatIsCopiedAlongIsIgnored() throws JoinException {
        for (String pasted :
                List.of(text + ".", "\nmurmur: within a day, run:\nmurmur join " + text + "\nINFO ready")) {
            assertEquals(text, JoinToken.parse(pasted).text());
        }
    }
}
