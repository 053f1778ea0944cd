package io.murmur.sidecar.feature.telemetry;

import io.murmur.config.Config;
import io.murmur.hierarchical.agent.Hierarchy;
import io.murmur.hierarchical.query.rollup.Figures;
import io.murmur.hierarchical.query.rollup.RollupLevel;
import io.murmur.sidecar.host.node.Node;
import io.murmur.telemetry.export.AgentResource;
import io.murmur.telemetry.export.MappingReader;
import io.murmur.telemetry.rollup.RolledUpMetrics;
import io.opentelemetry.sdk.common.Clock;
import io.opentelemetry.sdk.metrics.export.MetricReader;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/** Passes an agent's metrics through its kernel before each export, for {@code telemetry.rollup}. */
final class RollupExport {
    /** How long an export waits for the event loop. */
    private static final long TIMEOUT_SECONDS = 2;

    private final RollupLevel by;
    /** A scrape has no response, so it counts as accepted. */
    private final boolean scraped;

    private final RolledUpMetrics metrics;
    /** The counts that have not reached the kernel. Guarded by {@link #metrics}. */
    private final Map<String, Long> withheld = new HashMap<>();

    private volatile @Nullable Node node;
    private volatile @Nullable MappingReader reader;

    RollupExport(Config config, AgentResource agent) {
        by = config.telemetry().rollup();
        scraped = !config.destinations().prometheus().isEmpty();
        metrics = new RolledUpMetrics(
                this::flush,
                agent,
                Duration.ofNanos(config.telemetry().interval().nanos()),
                Clock.getDefault());
    }

    MetricReader wrap(MetricReader delegate) {
        MappingReader wrapped = new MappingReader(delegate, own -> {
            var collected = metrics.collect(own, false);
            if (scraped) {
                settle(true);
            }
            return collected;
        });
        reader = wrapped;
        return wrapped;
    }

    /** Takes the outcome of an export by OTLP. */
    void exported(boolean accepted) {
        if (!scraped) {
            settle(accepted);
        }
    }

    private void settle(boolean accepted) {
        Node running = node;
        if (running != null && running.running()) {
            var _ = running.execute((agent, now) -> {
                ((Hierarchy) agent.extension()).rollup().settle(now, accepted);
                return true;
            });
        }
    }

    void start(Node started) {
        node = started;
    }

    /** Hands over the last counts while the agent can still send. */
    void leave() {
        MappingReader source = reader;
        if (source != null) {
            metrics.collect(source.unmapped(), true);
        }
    }

    /** An agent that is starting, or whose event loop is stuck, exports its own gauges. */
    private @Nullable Figures flush(Figures own, boolean alone, boolean last) {
        withheld.forEach((series, count) -> own.counts().merge(series, count, Figures::sum));
        withheld.clear();
        Node running = node;
        if (running == null) {
            return withholdCounts(own, last);
        }
        if (!running.running()) {
            return null;
        }
        AtomicBoolean claimed = new AtomicBoolean();
        CompletableFuture<@Nullable Figures> flushed =
                running.<@Nullable Figures>execute((agent, now) -> claimed.compareAndSet(false, true)
                        ? ((Hierarchy) agent.extension()).rollup().flush(now, by, own, alone, last)
                        : null);
        var _ = flushed.copy()
                .completeOnTimeout(null, TIMEOUT_SECONDS, TimeUnit.SECONDS)
                .exceptionally(_ -> null)
                .join();
        return claimed.compareAndSet(false, true) ? withholdCounts(own, last) : flushed.join();
    }

    /** Keeps the counts for the next flush, because a rate misses whatever the first sample of a series holds. */
    private Figures withholdCounts(Figures own, boolean last) {
        if (!last) {
            withheld.putAll(own.counts());
            own.counts().clear();
        }
        return own;
    }
}
