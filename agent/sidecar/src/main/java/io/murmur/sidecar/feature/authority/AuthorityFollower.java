package io.murmur.sidecar.feature.authority;

import io.murmur.hierarchical.query.facts.FactNames;
import io.murmur.protocol.identity.Passport;
import io.murmur.protocol.identity.SignatureCheck;
import io.murmur.protocol.wire.Bytes;
import io.murmur.sidecar.api.Feature;
import io.murmur.sidecar.feature.admission.PassportAdmission;
import io.murmur.sidecar.feature.voting.Voting;
import io.murmur.sidecar.host.node.Node;
import io.murmur.sidecar.host.publish.FactPublisher;
import io.murmur.sidecar.host.store.Store;
import io.murmur.sidecar.os.health.Trouble;
import io.murmur.sidecar.trust.authority.Authorities;
import io.murmur.sidecar.trust.authority.AuthorityPlan;
import io.murmur.sidecar.trust.authority.Credential;
import io.murmur.sidecar.trust.authority.SwarmFile;
import io.murmur.sidecar.trust.security.KeyFile;
import io.murmur.sidecar.trust.security.PassportAdvice;
import io.murmur.sidecar.trust.security.VoteSignatures;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * Follows the replacement of the authority: applies the operator's edits and the authority's plans, installs the
 * successor's passport, and publishes this agent's {@link Progress}.
 */
public final class AuthorityFollower implements Feature {
    private final Node node;
    private final PassportAdmission admission;
    private final Authorities authorities;
    private final AuthorityEntries entries;
    private final AuthorityFile file;
    private final PlanSender planSender;
    private final FormerSignatures former;
    private final FactPublisher facts;
    private final SignatureCheck signatures = new VoteSignatures();

    /** The keys to which no plan applied at the last attempt. */
    private List<Bytes> settled = List.of();

    /** The last plans to apply. They are kept for a retry, because a relayed plan is in no entry. */
    private List<AuthorityPlan> unsaved = List.of();

    private boolean hasFailed;

    /** Starts the feature. The configuration must name an authority. */
    public AuthorityFollower(Voting voting, Store store, PassportAdmission admission, AuthorityEntries entries) {
        this.node = voting.node();
        this.admission = admission;
        this.authorities = admission.authorities();
        this.entries = entries;
        this.file = new AuthorityFile(
                node.config().security().authority(), authorities, node.config().ephemeral());
        this.planSender = new PlanSender(node.channel(), store);
        this.former = new FormerSignatures(voting, admission);
        this.facts = new FactPublisher(node);
        entries.restore(node.view().state());
        authorities.addListener(voting::trustAgain);
        admission.onDistrusted(planSender::sendTo);
    }

    @Override
    public void tick() {
        List<AuthorityPlan> relayed = planSender.tick();
        try {
            file.poll();
            follow(relayed);
            installPassport();
            hasFailed = false;
            node.troubles().clear(Trouble.AUTHORITY, "this agent follows the swarm's authority again");
        } catch (IOException e) {
            // A file that has just changed may be half written.
            if (hasFailed) {
                node.troubles().raise(Trouble.AUTHORITY, String.valueOf(e.getMessage()));
            }
            hasFailed = true;
        }
        // A swarm that has only ever had one authority needs no entry for each agent.
        if (authorities.all().size() > 1
                || entries.plans().findAny().isPresent()
                || facts.current(FactNames.AUTHORITY) != null) {
            var _ = facts.publish(
                    FactNames.AUTHORITY, new Progress(Progress.ids(authorities.all()), former.pending()).encode());
        }
    }

    private void follow(List<AuthorityPlan> relayed) throws IOException {
        if (!entries.takeChanged() && relayed.isEmpty() && settled.equals(authorities.all())) {
            return;
        }
        settled = List.of();
        List<AuthorityPlan> plans = Stream.of(entries.plans(), relayed.stream(), unsaved.stream())
                .flatMap(each -> each)
                .toList();
        unsaved = AuthorityPlan.path(authorities.all(), plans, signatures);
        for (AuthorityPlan plan : unsaved) {
            file.save(plan.after());
            planSender.onApplied(plan);
        }
        settled = authorities.all();
    }

    /** An issuer renews a delegated passport. One from the former authority itself is replaced here. */
    private void installPassport() throws IOException {
        Credential own = authorities.all().size() > 1 ? Credential.read(admission.credential()) : null;
        if (own == null || own.delegation() != null || former.isCurrent(own)) {
            return;
        }
        Passport carried = entries.passports()
                .filter(each -> each.equals(own.passport().signed(each.signature())))
                .filter(each -> former.isCurrent(Credential.of(each)))
                .findFirst()
                .orElse(null);
        if (carried == null) {
            return;
        }
        Path path = Path.of(node.config().security().passport());
        try {
            // The operator may have installed a later passport, which the agent has not loaded yet.
            if (SwarmFile.CREDENTIAL.read(path).equals(own)) {
                KeyFile.overwrite(path, SwarmFile.PASSPORT.text(carried));
            }
        } catch (IOException e) {
            throw new IOException(
                    "the new authority has signed this agent's passport, but the agent cannot replace " + path
                            + SwarmFile.reason(e)
                            + ". Make it writable or, with the new key, "
                            + new PassportAdvice(path.toString()).issue(""),
                    e);
        }
    }
}
