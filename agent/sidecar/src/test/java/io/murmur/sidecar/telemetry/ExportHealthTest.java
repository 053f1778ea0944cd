package io.murmur.sidecar.telemetry;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.murmur.sidecar.health.Trouble;
import io.murmur.sidecar.health.Troubles;
import io.murmur.sidecar.health.Troubles.Report;
import io.murmur.telemetry.export.ExportListener.Kind;
import io.murmur.telemetry.export.ExportListener.Sending;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.logging.Handler;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What an operator reads of a receiver of telemetry that comes and goes. */
class ExportHealthTest {
    private static final String URL = "http://127.0.0.1:4318";
    private static final Logger LOG = Logger.getLogger(Troubles.class.getName());

    private final Troubles troubles = new Troubles();
    private final Lines lines = new Lines();
    private long now = 7;
    private final ExportHealth delivery = new ExportHealth(URL, troubles, () -> now);

    @BeforeEach
    void listen() {
        LOG.addHandler(lines);
    }

    @AfterEach
    void listenNoMore() {
        LOG.removeHandler(lines);
    }

    private void pass(long seconds) {
        now += TimeUnit.SECONDS.toNanos(seconds);
    }

    private void take(Kind kind) {
        delivery.begin(kind, 10).taken();
    }

    private void fail(Kind kind, int count) {
        delivery.begin(kind, count).failed(false, "nothing listens there");
    }

    private void refuse(Kind kind, int count) {
        delivery.begin(kind, count).failed(true, "it answers 503");
    }

    private List<Trouble> now() {
        return troubles.now().stream().map(Report::trouble).toList();
    }

    @Test
    void anHourWithoutAReceiverIsOneLineWhenItBeginsAndOneWhenItEnds() {
        delivery.dropped(5);
        take(Kind.METRICS);
        for (int i = 0; i < 360; i++) {
            fail(Kind.TRACES, 1);
            delivery.dropped(5 + i);
            fail(Kind.METRICS, 0);
            fail(Kind.LOGS, 2);
            pass(10);
            assertEquals(List.of(Trouble.TELEMETRY), now());
        }
        take(Kind.LOGS);
        take(Kind.METRICS);
        take(Kind.TRACES);
        take(Kind.METRICS);
        assertEquals(List.of(), now());
        assertEquals(
                List.of(
                        "no telemetry arrives at " + URL
                                + "/v1/traces: nothing listens there. The agent works on without it and keeps trying",
                        "telemetry arrives at " + URL + " again, after 60 minutes, in which " + (360 * 3 + 359)
                                + " spans and log records were lost"),
                lines.seen);
    }

    @Test
    void aReceiverThatRefusesOneKindOfSignalsIsNotWellBecauseItTakesAnother() {
        refuse(Kind.TRACES, 1);
        take(Kind.METRICS);
        assertEquals(List.of(Trouble.TELEMETRY), now());
        take(Kind.TRACES);
        take(Kind.METRICS);
        assertEquals(List.of(), now());
    }

    @Test
    void anOldRefusalDoesNotCountOnceMetricsArriveAndNothingElseIsSent() {
        refuse(Kind.TRACES, 1);
        pass(61);
        take(Kind.METRICS);
        assertEquals(List.of(), now());
    }

    @Test
    void anAttemptFromTheTimeOfTheTroubleDoesNotBeginItAnew() {
        Sending late = delivery.begin(Kind.TRACES, 3);
        fail(Kind.METRICS, 0);
        pass(5);
        take(Kind.METRICS);
        late.failed(false, "no answer comes in time");
        assertEquals(List.of(), now());
        assertEquals(2, lines.seen.size());
    }

    /** Remembers what is logged. */
    private static final class Lines extends Handler {
        private final List<String> seen = new ArrayList<>();

        @Override
        public void publish(LogRecord line) {
            seen.add(line.getMessage());
        }

        @Override
        public void flush() {}

        @Override
        public void close() {}
    }
}
