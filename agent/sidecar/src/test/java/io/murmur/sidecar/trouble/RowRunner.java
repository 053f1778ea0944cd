package io.murmur.sidecar.trouble;

import io.murmur.sidecar.trouble.Row.ExpectedAlert;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** Runs a row of the matrix, and compares the alerts that fire with those that it expects. */
final class RowRunner {
    /** Added to shortened deadlines, for the agents' timeouts that are not shortened. */
    private static final Duration TIMEOUTS = Duration.ofSeconds(45);

    private static final Duration QUIET = Duration.ofSeconds(30);

    private final Row row;
    private final Speedup speedup;
    /** Added too, for the machine's speed: the time in which the healthy deployment started. */
    private final Duration control;

    private final List<String> faults = new ArrayList<>();
    private final List<String> lines = new ArrayList<>();

    /**
     * The result of a row.
     *
     * @param faults one sentence for each unmet expectation
     * @param lines table rows: failure, alert, seconds to fire, seconds to resolve
     */
    record Report(List<String> faults, List<String> lines) {}

    private RowRunner(Row row, Speedup speedup, Duration control) {
        this.row = row;
        this.speedup = speedup;
        this.control = control;
    }

    /**
     * Runs a row on a healthy deployment with the row's layout.
     *
     * @param hold the failure's minimum duration at the shipped intervals, which gives unexpected alerts time to fire
     */
    static Report run(Row row, Deployment deployment, Speedup speedup, Duration hold) throws Exception {
        RowRunner trial = new RowRunner(row, speedup, deployment.startTime());
        trial.run(deployment, hold);
        return new Report(trial.faults, trial.lines);
    }

    private void run(Deployment deployment, Duration hold) throws Exception {
        AlertMonitor before = watch(new AlertMonitor(deployment.prometheus()), QUIET, Duration.ZERO);
        before.fired()
                .forEach(alert -> faults.add("before anything happened " + alert + " fired: " + before.text(alert)));
        AlertMonitor during = new AlertMonitor(deployment.prometheus());
        row.inject().run(deployment);
        Duration longest = row.expectedAlerts().stream()
                .map(ExpectedAlert::within)
                .reduce(Duration.ZERO, (a, b) -> a.compareTo(b) > 0 ? a : b);
        watch(during, hold, limit(longest));
        for (ExpectedAlert expected : row.expectedAlerts()) {
            compare(expected, during);
        }
        for (String alert : during.fired()) {
            if (!row.expects(alert, speedup)) {
                faults.add(alert + " must stay quiet, and fired after " + seconds(during.after(alert)) + ": "
                        + during.text(alert));
            }
        }
        end(deployment, during);
    }

    private Duration limit(Duration shipped) {
        return speedup.equals(Speedup.NONE)
                ? shipped.multipliedBy(2)
                : speedup.of(shipped).plus(TIMEOUTS).plus(control);
    }

    /** Polls for the hold time, then until every expected alert has fired or the timeout passes. */
    private AlertMonitor watch(AlertMonitor watch, Duration hold, Duration timeout) throws Exception {
        do {
            watch.poll();
        } while ((watch.elapsed().compareTo(speedup.of(hold)) < 0
                        || (watch.elapsed().compareTo(timeout) < 0 && !isComplete(watch)))
                && watch.pause());
        return watch;
    }

    private boolean isComplete(AlertMonitor watch) {
        return row.expectedAlerts().stream()
                .allMatch(expected -> watch.fired().contains(expected.alert())
                        && expected.words().stream()
                                .allMatch(word -> watch.text(expected.alert()).contains(word)));
    }

    private void compare(ExpectedAlert expected, AlertMonitor watch) {
        String alert = expected.alert();
        if (!watch.fired().contains(alert)) {
            faults.add(alert + " must fire within " + seconds(speedup.of(expected.within())) + ", and did not in "
                    + seconds(watch.elapsed()));
            return;
        }
        for (String word : expected.words()) {
            if (!watch.text(alert).contains(word)) {
                faults.add(alert + " must name " + word + ", but its summary is: " + watch.text(alert));
            }
        }
        if (speedup.equals(Speedup.NONE) && watch.after(alert).compareTo(expected.within()) > 0) {
            faults.add(alert + " must fire within " + seconds(expected.within()) + ", and did after "
                    + seconds(watch.after(alert)));
        }
    }

    private void end(Deployment deployment, AlertMonitor during) throws Exception {
        AlertMonitor after = new AlertMonitor(deployment.prometheus());
        Set<String> left = new TreeSet<>(during.firing());
        row.recover().run(deployment);
        Duration latest = after.elapsed().plus(limit(row.ends())); // restarting agents may have taken a while
        do {
            after.poll();
            for (String alert : List.copyOf(left)) {
                if (!after.firing().contains(alert)) {
                    left.remove(alert);
                    lines.add("| " + row.name() + " | `" + alert + "` | " + seconds(during.after(alert)) + " | "
                            + seconds(after.elapsed()) + " |");
                }
            }
        } while (!after.quiet() && after.elapsed().compareTo(latest) < 0 && after.pause());
        for (String alert : Set.copyOf(after.firing())) {
            faults.add(alert + " must end with the trouble, and fires " + seconds(after.elapsed()) + " later: "
                    + after.text(alert));
            lines.add("| " + row.name() + " | `" + alert + "` | " + seconds(during.after(alert)) + " | does not end |");
        }
    }

    private static String seconds(Duration time) {
        return Math.round(time.toMillis() / 1e3) + " s";
    }
}
