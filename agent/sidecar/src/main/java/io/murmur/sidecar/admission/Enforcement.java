package io.murmur.sidecar.admission;

import io.murmur.hierarchical.voting.epoch.Revocation;
import io.murmur.protocol.roster.Status;
import io.murmur.sidecar.feature.Feature;
import io.murmur.sidecar.node.Node;
import io.murmur.sidecar.node.View;
import java.time.Duration;
import java.time.InstantSource;

/** Applies admission to a running agent: evicts the peers that lose it, and reports this agent's own refusal. */
public final class Enforcement implements Feature {
    /** How often peers are checked for the end of their grace period. */
    private static final int EXPIRY_SECONDS = 60;

    /** After this time a dead agent with a revocation may have returned with a later passport, and failed since. */
    private static final Duration DISMISSAL_WINDOW = Duration.ofDays(1);

    private final Node node;
    private final PassportAdmission admission;
    private final AdmissionTroubles troubles;
    private final InstantSource clock = InstantSource.system();
    private final Feature expiry;

    public Enforcement(Node node, PassportAdmission admission) {
        this.node = node;
        this.admission = admission;
        this.troubles =
                new AdmissionTroubles(admission, node.config().security().passport(), node.troubles(), clock);
        this.expiry = Feature.every(EXPIRY_SECONDS, admission::notifyListeners);
        troubles.update(true);
    }

    @Override
    public void tick() {
        View view = node.view();
        admission.tick();
        expiry.tick();
        troubles.update(view.roster().live() <= 1);
        if (admission.isRequired()) {
            dismissRevoked(view);
        }
    }

    /** A revoked member fails its probes. The swarm must not wait for it as for other dead members. */
    private void dismissRevoked(View view) {
        long sinceMillis = clock.millis() - DISMISSAL_WINDOW.toMillis();
        view.roster().forEach(member -> {
            Revocation revocation =
                    member.status() == Status.DEAD ? admission.revocations().get(member.id()) : null;
            if (revocation != null && revocation.atMillis() > sinceMillis && !admission.hasPassport(member.id())) {
                var _ = node.dismiss(member.id());
            }
        });
    }
}
