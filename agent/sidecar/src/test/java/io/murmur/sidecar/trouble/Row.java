package io.murmur.sidecar.trouble;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * A failure and the alerts that it must raise. No other alert may fire, and all must resolve when the failure ends.
 *
 * @param name the row's name
 * @param layout the initial deployment
 * @param inject injects the failure
 * @param recover ends the failure
 * @param expectedAlerts the alerts that must fire
 * @param allowedAlerts further alerts that may fire, because they are also true
 * @param allowedIfShortened further alerts that may fire only with shortened pending periods
 * @param needsDisk whether the row needs a small disk
 * @param ends the time for alerts to resolve, at the shipped intervals
 */
record Row(
        String name,
        Layout layout,
        Step inject,
        Step recover,
        List<ExpectedAlert> expectedAlerts,
        Set<String> allowedAlerts,
        Set<String> allowedIfShortened,
        boolean needsDisk,
        Duration ends) {
    private static final Duration ENDS = Duration.ofMinutes(2);

    /** An action on a deployment. */
    @FunctionalInterface
    interface Step {
        Step NONE = deployment -> {};

        void run(Deployment deployment) throws Exception;
    }

    /**
     * An alert that must fire.
     *
     * @param within the deadline from the start of the failure, at the shipped intervals
     * @param words the names, zones and swarms that its summaries must contain between them
     */
    record ExpectedAlert(String alert, Duration within, List<String> words) {}

    /** Creates a row in which no alert may fire. */
    static Row of(String name, Layout layout, Step provoke, Step relieve) {
        return new Row(name, layout, provoke, relieve, List.of(), Set.of(), Set.of(), false, ENDS);
    }

    Row fires(String alert, Duration within, String... words) {
        List<ExpectedAlert> more = new ArrayList<>(expectedAlerts);
        more.add(new ExpectedAlert(alert, within, List.of(words)));
        return new Row(name, layout, inject, recover, more, allowedAlerts, allowedIfShortened, needsDisk, ends);
    }

    Row mayFire(String... alerts) {
        return new Row(
                name, layout, inject, recover, expectedAlerts, Set.of(alerts), allowedIfShortened, needsDisk, ends);
    }

    Row mayFireIfShortened(String... alerts) {
        return new Row(name, layout, inject, recover, expectedAlerts, allowedAlerts, Set.of(alerts), needsDisk, ends);
    }

    Row onSmallDisk() {
        return new Row(name, layout, inject, recover, expectedAlerts, allowedAlerts, allowedIfShortened, true, ends);
    }

    boolean expects(String alert, Speedup speedup) {
        return allowedAlerts.contains(alert)
                || (!speedup.equals(Speedup.NONE) && allowedIfShortened.contains(alert))
                || expectedAlerts.stream().anyMatch(expected -> expected.alert().equals(alert));
    }

    @Override
    public String toString() {
        return name;
    }
}
