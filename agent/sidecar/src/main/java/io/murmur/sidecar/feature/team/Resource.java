package io.murmur.sidecar.feature.team;

import io.murmur.config.Capacity;

/** What a team can use up for all gateways together. */
enum Resource {
    BYTES("in gossip"),
    COUNTERS("counters"),
    /** The entries of its workers' instances, including those of the last hour. */
    INSTANCES("instances of services"),
    LEDGER_BYTES("in the ledger"),
    SESSIONS("sessions"),
    LOCKS("locks");

    private final String words;

    Resource(String words) {
        this.words = words;
    }

    /** Completes "the team NAME". */
    String describe(Allowance.Use use, long wanted) {
        if (this != BYTES && this != LEDGER_BYTES) {
            return "has " + use.used() + " " + words + ", and may have " + use.limit();
        }
        String has = "has " + Capacity.size(use.used()) + " " + words + use.remark() + ", and a quota of "
                + Capacity.size(use.limit());
        return wanted > use.limit() - use.used() || wanted < use.limit() / 100
                ? has + ", so " + Capacity.size(Math.max(1 << 10, wanted))
                        + " more do not fit; delete values, or ask for a larger --quota"
                : has + "; of the rest, one gateway cannot grant " + Capacity.size(wanted) + " at once";
    }
}
