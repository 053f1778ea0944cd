package io.murmur.sidecar.cli.enrol;

import io.murmur.sidecar.cli.base.Failure;
import io.murmur.sidecar.feature.enrol.IssuerDocuments.IssuerDocument;
import io.murmur.sidecar.feature.enrol.JoinTokenDocuments.EnrolmentDocument;
import io.murmur.sidecar.feature.enrol.JoinTokenDocuments.IssuerKnowledgeDocument;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * Decides what {@code murmur expel} revokes and deletes, and whether that suffices. Does no I/O.
 *
 * <p>Invariant: without a {@link #doubt} before and after the key's rotation, no identity from the machine's tokens
 * returns, except those {@link #staying}. An absent one needs the new key, which issuers give only for a token or a
 * passport. The tokens are deleted, and each logged identity is revoked. An unlogged one would come from an issuer that
 * is live (but its log is complete), gone (but it never had the tokens), retired (but all issuers refuse it the key) or
 * revoked (but so are its passports). An ephemeral passport earns no key, so absent ephemeral members need no revocation.
 */
public final class Expulsion {
    /** More would use up much of the agents' room for revocations. */
    private static final int SPARES_MAX = 1_000;

    private static final String ABSENT = " is not live, and may still redeem its token: wait for it";
    private static final String UNSHARED = " has a token that this one lacks: renew its delegation";
    private static final String UNAWARE = " has not confirmed a retirement: start it";
    private static final String ROTATE =
            ": run `murmur ca rotate`, which ends all tokens and absent agents, and then `murmur keys rotate`";

    private final Set<String> ids = new LinkedHashSet<>();
    private final Set<String> tokens = new TreeSet<>();
    private final Set<String> kept = new HashSet<>();
    private final Set<String> ephemeral = new HashSet<>();
    private String doubt = "";

    /** Plans the expulsion of some names or ids, or throws a {@link Failure}. The {@code trusted} ids stay. */
    public Expulsion(Admissions before, List<String> agents, List<String> moreTokens, List<String> trusted) {
        tokens.addAll(moreTokens);
        before.issuers().forEach(issuer -> kept.add(issuer.id()));
        for (String agent : agents) {
            String id = before.find(agent, " and `murmur invite enrolled`");
            if (kept.contains(id)) {
                throw Failure.negative("agent " + id + " is an issuer or was one, so its agents would be cut off."
                        + " If it is compromised, first run `murmur revoke --force --member " + id + "`");
            }
            ids.add(id);
            tokens.addAll(before.tokensOf(id));
            if (before.isEphemeral(id)) {
                ephemeral.add(id);
            } else if (before.tokensOf(id).isEmpty()) {
                doubt = before.members().stream().anyMatch(each -> each.id().equals(id) && each.isEphemeral())
                        ? "this issuer does not know the token of " + id
                                + ": run this command at the issuer whose `murmur invite enrolled` lists it. If none does"
                                + ROTATE
                        : "no issuer of this principal has logged the enrolment of " + id + ROTATE;
            }
        }
        for (String id : trusted) {
            if (before.tokensOf(id).isEmpty()) {
                throw Failure.misuse("--keep: `murmur invite enrolled` lists no id " + id);
            }
        }
        kept.addAll(trusted);
        kept.addAll(before.live());
        examine(before);
    }

    /** Returns the agents to revoke: the named ones, and the spares so far. */
    public Set<String> ids() {
        return ids;
    }

    public boolean isEphemeral(String id) {
        return ephemeral.contains(id);
    }

    public Set<String> tokens() {
        return tokens;
    }

    /** Returns why the machine may have a way back, with the remedy; empty if it has none. */
    public String doubt() {
        return doubt;
    }

    /** Adds the absent agents of the tokens to {@link #ids}, and returns the new ones. */
    public List<EnrolmentDocument> addSpares(Admissions now) {
        examine(now);
        List<EnrolmentDocument> spares = others(now, false);
        if (ids.size() + spares.size() > SPARES_MAX) {
            doubt = "its token has " + spares.size() + " absent agents, too many to revoke" + ROTATE;
            return List.of();
        }
        spares.forEach(each -> ids.add(each.agentId()));
        return spares;
    }

    /** Returns the agents of the tokens that were live, issuers or trusted. */
    public List<EnrolmentDocument> staying(Admissions now) {
        return others(now, true);
    }

    private List<EnrolmentDocument> others(Admissions now, boolean stay) {
        return now.enrolledBy(tokens, id -> !ids.contains(id) && kept.contains(id) == stay);
    }

    private void examine(Admissions now) {
        tokens.stream()
                .filter(now::isIncomplete)
                .findFirst()
                .ifPresent(token -> doubt = "a full log has dropped enrolments of the token " + token + ROTATE);
        for (IssuerDocument issuer : now.issuers().toList()) {
            if (now.isRetired(issuer.id())) {
                now.unawareOf(issuer.id()).forEach(other -> blame(other, UNAWARE));
            } else if (mayRedeem(now, issuer)) {
                blame(issuer, issuer.live() ? UNSHARED : ABSENT);
            }
        }
    }

    private boolean mayRedeem(Admissions now, IssuerDocument issuer) {
        IssuerKnowledgeDocument own = now.knowledge().findFirst().orElse(null);
        if (own == null) {
            return !issuer.live();
        }
        // A dead issuer may run behind a partition, and the report of an expired token is gone.
        boolean unknown = !own.tokenIds().containsAll(tokens)
                || now.members().stream()
                        .anyMatch(each -> each.isDead() && each.id().equals(issuer.id()));
        return now.knowledge()
                .filter(known -> known.issuerId().equals(issuer.id()))
                .map(known -> known.tokenIds().stream().filter(tokens::contains).toList())
                .anyMatch(held -> issuer.live() ? !own.tokenIds().containsAll(held) : unknown || !held.isEmpty());
    }

    private void blame(IssuerDocument issuer, String cause) {
        String remedy = ", or run " + Admissions.retirement(issuer) + ". Then run this command again";
        doubt = doubt.isEmpty() ? "the issuer " + issuer.id() + cause + remedy : doubt;
    }
}
