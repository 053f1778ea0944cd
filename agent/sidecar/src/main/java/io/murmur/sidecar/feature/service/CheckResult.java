package io.murmur.sidecar.feature.service;

/**
 * The result of a health check.
 *
 * @param reason why the service is unhealthy, in a few words; empty if it is healthy
 */
public record CheckResult(boolean healthy, String reason) {
    static final CheckResult HEALTHY = new CheckResult(true, "");

    static CheckResult unhealthy(String reason) {
        return new CheckResult(false, reason);
    }
}
