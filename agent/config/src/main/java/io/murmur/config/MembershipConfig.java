package io.murmur.config;

import io.murmur.protocol.membership.MembershipSettings;

/** The {@code membership} section. See {@link MembershipSettings} for the meaning of each setting. */
public record MembershipConfig(
        ConfigDuration probeInterval,
        ConfigDuration probeTimeout,
        int indirectProbes,
        double suspicionScale,
        double suspicionFactorMax,
        int confirmations,
        int eagerProbes,
        int awarenessMax,
        ConfigDuration joinRetry,
        ConfigDuration healInterval,
        AutoDuration forget,
        int membersMax)
        implements Config.Section {
    static final MembershipConfig DEFAULT = of(MembershipSettings.lan());

    public MembershipConfig {
        Check.that(
                probeTimeout.nanos() >= 1_000_000 && 2 * probeTimeout.nanos() <= probeInterval.nanos(),
                "probeTimeout must be at least 1ms, and at most half of probeInterval");
        Check.that(suspicionScale > 0, "suspicionScale must be above 0");
        Check.that(suspicionFactorMax >= 1, "suspicionFactorMax must be at least 1");
        Check.that(membersMax >= 1, "membersMax must be at least 1");
        Check.that(
                indirectProbes >= 0 && confirmations >= 0 && eagerProbes >= 0 && awarenessMax >= 0,
                "indirectProbes, confirmations, eagerProbes and awarenessMax cannot be negative");
        Check.that(
                joinRetry.nanos() >= 1_000_000 && healInterval.nanos() >= 1_000_000,
                "joinRetry and healInterval must be at least 1ms");
    }

    private static MembershipConfig of(MembershipSettings s) {
        return new MembershipConfig(
                new ConfigDuration(s.probeIntervalNanos()),
                new ConfigDuration(s.probeTimeoutNanos()),
                s.indirectProbes(),
                s.suspicionScale(),
                s.suspicionFactorMax(),
                s.confirmations(),
                s.eagerProbes(),
                s.awarenessMax(),
                new ConfigDuration(s.joinRetryNanos()),
                new ConfigDuration(s.healIntervalNanos()),
                AutoDuration.AUTO,
                s.membersMax());
    }

    MembershipSettings settings() {
        return new MembershipSettings(
                probeInterval.nanos(),
                probeTimeout.nanos(),
                indirectProbes,
                suspicionScale,
                suspicionFactorMax,
                confirmations,
                eagerProbes,
                awarenessMax,
                joinRetry.nanos(),
                healInterval.nanos(),
                forget.nanosOr(MembershipSettings.lan().forgetNanos()),
                membersMax);
    }
}
