package io.murmur.sidecar.host.node;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.murmur.protocol.host.Event;
import io.murmur.protocol.pattern.Pattern;
import io.murmur.protocol.pattern.PatternKind;
import io.murmur.protocol.roster.Address;
import io.murmur.protocol.roster.Member;
import io.murmur.protocol.roster.Status;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** A pattern stays active until it has not been detected for a minute, and listeners are notified once. */
class PatternWatchTest {
    private long seconds = 1_000;
    private final List<Pattern> notified = new ArrayList<>();

    @Test
    void reportsSuccessiveDeathsAsACascade() {
        PatternWatch watch =
                new PatternWatch(() -> TimeUnit.SECONDS.toNanos(seconds), () -> Instant.ofEpochSecond(seconds));
        watch.start(() -> 20);
        watch.addListener(notified::add);
        for (int i = 0; i < 6; i++) {
            Member member = new Member(i, new Address(0, i, 7946), 1, Status.DEAD, "member " + i);
            watch.event(new Event.MemberChanged(member, Status.ALIVE));
            seconds += 5;
        }
        Pattern pattern = new Pattern(PatternKind.CASCADE, "", 4, 3);
        assertEquals(List.of(new PatternWatch.Current(pattern, Instant.ofEpochSecond(1_015))), watch.current());
        assertEquals(List.of(pattern), notified);
        assertEquals("4 members died one after the other", PatternWatch.describe(pattern));
        for (int i = 0; i < 300; i++, seconds++) {
            watch.event(new Event.RoundStarted(3, 0));
        }
        assertEquals(List.of(), watch.current());
    }
}
