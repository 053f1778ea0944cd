package io.murmur.program.driver;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.time.Duration.ofHours;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.program.Change;
import io.murmur.program.Context;
import io.murmur.program.Program;
import io.murmur.program.Scope;
import io.murmur.protocol.agent.EntryDraft;
import io.murmur.protocol.event.EventRing;
import io.murmur.protocol.expiry.Lifetime;
import io.murmur.protocol.wire.Bytes;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

class DriverTest {
    private final List<String> calls = new ArrayList<>();
    private BiConsumer<Context, String> reaction = (_, _) -> {};

    private final LoneAgent host = new LoneAgent(new Program() {
                @Override
                public void onTimer(Context agent, String name) {
                    called(agent, name + "@" + agent.uptime().toMillis());
                }

                @Override
                public void onEntry(Context agent, Change change) {
                    called(agent, change.key() + "=" + change.value());
                }

                @Override
                public void onEvent(Context agent, String name, String payload) {
                    called(agent, name + "!" + payload);
                }
            })
            .start();

    private void called(Context agent, String call) {
        assertFalse(host.inKernel, "a callback ran inside the kernel");
        calls.add(call);
        reaction.accept(agent, call);
    }

    private void call(Consumer<Context> action) {
        host.driver.call(host.nowNanos, action);
    }

    private void write(String key, String value, Lifetime lifetime) {
        EntryDraft draft = new EntryDraft(
                Bytes.of(key.getBytes(UTF_8)),
                new EntryDraft.Value(Bytes.of(value.getBytes(UTF_8))),
                io.murmur.protocol.state.Scope.SWARM,
                lifetime);
        host.input(agent -> agent.write(host.nowNanos, draft));
    }

    @Test
    void timersFireInOrderAndCanBeReplacedOrCancelled() {
        call(agent -> {
            agent.every("tick", ofSeconds(9));
            agent.after("late", ofSeconds(1));
            agent.after("late", ofSeconds(25));
            agent.after("never", ofSeconds(2));
            agent.after("soon", ofMillis(5));
            agent.cancel("never");
        });
        host.run(ofSeconds(26));

        assertEquals(List.of("soon@5", "tick@9000", "tick@18000", "late@25000"), calls);
        assertFalse(host.driver.isIdle(host.nowNanos));
        call(agent -> agent.cancel("tick"));
        assertTrue(host.driver.isIdle(host.nowNanos));
    }

    @Test
    void aStalledAgentSkipsMissedPeriods() {
        call(agent -> agent.every("tick", ofSeconds(1)));
        host.nowNanos += ofMillis(10_500).toNanos();
        host.run(ofSeconds(1));

        assertEquals(List.of("tick@10500", "tick@11000"), calls);
    }

    @Test
    void resettingTimersDoesNotAccumulateTimersAtTheHost() {
        for (int i = 0; i < 1_000; i++) {
            call(agent -> {
                agent.after("timeout", ofHours(1));
                agent.after("short", ofMillis(500));
            });
            host.run(ofSeconds(1));
        }

        assertTrue(host.driverTimers() <= 11, host.driverTimers() + " timers");
    }

    @Test
    void aWatchDeliversExistingKeysThenChangesDeletionsAndExpiries() {
        write("job/1", "a", Lifetime.FOREVER);
        write("other", "b", Lifetime.FOREVER);
        call(agent -> agent.watch("job/"));
        write("job/2", "c", new Lifetime(2_000, false));
        call(agent -> agent.delete("job/1"));
        call(agent -> agent.delete("job/absent"));
        host.run(ofSeconds(5));
        call(agent -> assertNull(agent.get("job/2")));
        call(agent -> agent.put(Scope.GROUP, "job/3", "d"));
        call(agent -> agent.watch(""));

        assertEquals(List.of("job/1=a", "job/2=c", "job/1=null", "job/2=null", "job/3=d", "other=b"), calls);
    }

    @Test
    void aProgramThatReactsToItsOwnWritesYieldsToTheAgent() {
        reaction = (agent, _) -> {
            if (calls.size() < 100) {
                assertTrue(agent.put("n", Integer.toString(calls.size())));
            }
        };
        call(agent -> agent.watch("n"));
        write("n", "0", Lifetime.FOREVER);

        assertEquals(16, calls.size());
        host.run(ofSeconds(1));
        assertEquals("n=99", calls.getLast());
    }

    @Test
    void eventsReachTheirPublisherAndAreRateLimited() {
        call(agent -> {
            for (int i = 0; i < EventRing.SLOTS; i++) {
                assertTrue(agent.publish("e", Integer.toString(i)));
            }
            assertFalse(agent.publish("e", "too many"));
        });
        host.run(ofSeconds(5));
        call(agent -> assertTrue(agent.publish("e", "again")));

        assertEquals(EventRing.SLOTS + 1, calls.size());
        assertEquals("e!again", calls.getLast());
        assertEquals(0, host.overflows);
    }

    @Test
    void aProgramThatThrowsIsNamedAndStopped() {
        reaction = (_, _) -> {
            throw new StackOverflowError();
        };
        call(agent -> agent.every("tick", ofSeconds(1)));

        ProgramException thrown = assertThrows(ProgramException.class, () -> host.run(ofSeconds(1)));
        host.run(ofSeconds(5));

        assertTrue(String.valueOf(thrown.getMessage()).startsWith("onTimer threw "), thrown.getMessage());
        assertInstanceOf(StackOverflowError.class, thrown.getCause());
        assertEquals(List.of("tick@1000"), calls);
        assertFalse(host.driver.isRunning());
    }

    @Test
    void invalidCallsThrowAndAContextIsValidOnlyInACallback() {
        List<Context> kept = new ArrayList<>();
        call(agent -> {
            kept.add(agent);
            assertThrows(IllegalArgumentException.class, () -> agent.put("", "v"));
            assertThrows(IllegalArgumentException.class, () -> agent.put("\0\1reserved", "v"));
            assertThrows(IllegalArgumentException.class, () -> agent.put("k", "v".repeat(100_000)));
            assertThrows(IllegalArgumentException.class, () -> agent.record("f", Double.NaN));
            assertThrows(IllegalArgumentException.class, () -> agent.count("\033[2J", 1));
            assertThrows(IllegalArgumentException.class, () -> agent.report("r", 1e13));
            assertThrows(IllegalArgumentException.class, () -> agent.ask("q", List.of("a"), ofSeconds(1)));
            assertThrows(IllegalStateException.class, () -> agent.ask("q", List.of("a", "b"), ofSeconds(1)));
            for (int i = 0; i < Context.NAMES_MAX; i++) {
                agent.after("t" + i, ofSeconds(1));
            }
            assertThrows(IllegalArgumentException.class, () -> agent.after("one more", ofSeconds(1)));
        });

        assertThrows(IllegalStateException.class, () -> kept.getFirst().put("k", "v"));
    }
}
