package io.murmur.sidecar.cli.admin;

import io.murmur.sidecar.cli.base.Client;
import io.murmur.sidecar.cli.base.Display;
import io.murmur.sidecar.cli.base.Failure;
import io.murmur.sidecar.cli.base.MemberPages;
import io.murmur.sidecar.cli.enrol.Admissions;
import io.murmur.sidecar.cli.enrol.Enrolments;
import io.murmur.sidecar.feature.admin.HealthDocuments.HealthDocument;
import io.murmur.sidecar.feature.enrol.IssuerDocuments.IssuerDocument;
import io.murmur.sidecar.feature.swarm.MemberDocuments.MemberDocument;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The part of {@code murmur doctor} that finds too few issuers, and members that share a name.
 *
 * @param notes advice about what is no problem yet
 */
record SetupCheck(List<String> findings, List<String> notes) {
    private static final int NAMED_MAX = 3;

    /** @param partial whether some groups did not respond */
    static SetupCheck of(Client client, HealthDocument health, boolean partial) {
        SetupCheck check = new SetupCheck(new ArrayList<>(), new ArrayList<>());
        boolean ready = health.lifecycle().equals("ready");
        boolean needsPassport = needsPassport(health);
        // a joining or unreachable agent does not hear from the issuers
        if ((ready && !hasTrouble(health, Set.of("address"))) || needsPassport) {
            check.countIssuers(client, partial && !needsPassport);
        }
        if (ready) {
            check.findDroppedEnrolments(client);
            check.compareNames(client, hasTrouble(health, Set.of("ledger")));
        }
        return check;
    }

    static boolean needsPassport(HealthDocument health) {
        return hasTrouble(health, Set.of("admission", "passport", "enrolment"));
    }

    static boolean hasTrouble(HealthDocument health, Set<String> kinds) {
        return health.troubles().stream().anyMatch(each -> kinds.contains(each.trouble()));
    }

    private void countIssuers(Client client, boolean partial) {
        Admissions known = Enrolments.issuers(client);
        List<IssuerDocument> admitting = known.admitting();
        if (partial && known.listed().issuers().stream().anyMatch(issuer -> issuer.name() == null)) {
            if (admitting.isEmpty()) {
                findings.add("issuers: none that admits new machines is in the groups that responded");
            }
            return; // it may be live in a group that did not respond
        }
        if (admitting.size() == 1) {
            notes.add("issuers: only " + Admissions.name(admitting.getFirst())
                    + " admits new machines. Add another: `murmur delegate --member NAME --key authority.key`");
        } else if (admitting.isEmpty()
                && (known.listed().deliverKey() || known.issuers().findAny().isPresent())) {
            findings.add("issuers: this agent knows no live issuer that new machines can reach, so nobody can join."
                    + " Start one, or run `murmur delegate --member self --key authority.key` at an unrelayed member");
        }
        known.relayed().forEach(warning -> notes.add("issuers: " + warning));
        known.issuers()
                .filter(each -> !partial && !each.live() && !known.isRetired(each.id()))
                .forEach(each -> notes.add("issuers: " + Admissions.name(each)
                        + " is not live. If it is gone for good, run at an issuer: " + Admissions.retirement(each)));
    }

    private void findDroppedEnrolments(Client client) {
        List<String> tokens = Enrolments.incompleteTokens(client);
        if (!tokens.isEmpty()) {
            notes.add("issuers: a full log has dropped enrolments of the join token " + tokens.getFirst()
                    + (tokens.size() > 1 ? " and " + (tokens.size() - 1) + " more" : "")
                    + ", so expelling one of its agents takes a new authority. Give jobs an ephemeral token");
        }
    }

    /** Reads one page, which has the agent's whole group. */
    private void compareNames(Client client, boolean ledgerSuffers) {
        Map<String, List<String>> addresses = new TreeMap<>();
        try {
            for (MemberDocument member :
                    new MemberPages(client, "", Duration.ZERO).readAll(0).members()) {
                if (member.status().equals("alive") && !member.name().isEmpty()) {
                    addresses
                            .computeIfAbsent(member.name(), _ -> new ArrayList<>())
                            .add(member.address());
                }
            }
        } catch (Failure failure) {
            return; // SwarmCheck reports a swarm that cannot be examined
        }
        addresses.entrySet().stream()
                .filter(named -> named.getValue().size() > 1)
                .limit(NAMED_MAX)
                .map(named -> "names: " + named.getValue().size() + " members are named " + Display.line(named.getKey())
                        + " (" + named.getValue().stream().limit(NAMED_MAX).collect(Collectors.joining(", "))
                        + "). The ledger counts them as one, and calls need their ids: give each its own agent.name")
                .forEach((ledgerSuffers ? findings : notes)::add);
    }
}
