package io.murmur.protocol.roster;

/**
 * Aggregates over a roster's members. All are sums, so an update adjusts them in constant time.
 *
 * @param size the number of members
 * @param live the number of members that are alive or suspect
 * @param ephemeral how many of those are ephemeral
 * @param dead the number of dead members that may return
 * @param digest the sum of the fingerprints
 * @param claims the sum of {@link Member#mark} over all members
 */
record Totals(int size, int live, int ephemeral, int dead, long digest, long claims) {
    static final Totals NONE = new Totals(0, 0, 0, 0, 0, 0);

    Totals plus(Member member) {
        return moved(member, 1);
    }

    Totals minus(Member member) {
        return moved(member, -1);
    }

    private Totals moved(Member member, int by) {
        return new Totals(
                size + by,
                live + (member.status().live() ? by : 0),
                ephemeral + (member.status().live() && member.ephemeral() ? by : 0),
                dead + (member.isAbsent() ? by : 0),
                digest + by * member.fingerprint(),
                claims + by * member.mark());
    }
}
