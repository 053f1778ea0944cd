package io.murmur.sidecar.trust.pair;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.murmur.protocol.roster.Address;
import io.murmur.protocol.wire.Bytes;
import java.security.SecureRandom;
import org.junit.jupiter.api.Test;

class CookiesTest {
    private static final long SECOND = 1_000_000_000L;

    @Test
    void aCookieOutlastsTheStepsOfAStarvedAgentButThenExpires() {
        Cookies cookies = new Cookies(new SecureRandom());
        Address holder = new Address(0, 1, 7946);
        Bytes cookie = cookies.issue(holder, SECOND);

        assertEquals(new Cookies.Issued(holder, SECOND), cookies.verify(cookie, 21 * SECOND));
        assertNull(cookies.verify(cookie, 21 * SECOND + 1));
    }
}
