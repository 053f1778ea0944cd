package io.murmur.sidecar.feature.admission;

import io.murmur.protocol.identity.Revocation;
import io.murmur.protocol.roster.Roster;
import io.murmur.protocol.roster.Status;
import io.murmur.protocol.wire.Bytes;
import io.murmur.sidecar.api.Feature;
import io.murmur.sidecar.host.node.Node;
import io.murmur.sidecar.host.node.View;
import io.murmur.sidecar.trust.authority.Credential;
import io.murmur.sidecar.trust.pair.HostChannel;
import java.time.Duration;
import java.time.InstantSource;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;

/** Applies admission to a running agent: evicts the peers that lose it, and reports this agent's own refusal. */
public final class Enforcement implements Feature {
    /** The kind of host message that carries a revocation to the revoked agent, which receives no entries. */
    private static final int REVOCATION = HostChannel.FEATURE_KIND_MIN;

    /** How often peers are checked for the end of their grace period. */
    private static final int EXPIRY_SECONDS = 60;

    /** An ephemeral agent that is no live member keeps its pair key for one to two times this much silence. */
    private static final int IDLE_SECONDS = 20;

    /** After this time a dead agent with a revocation may have returned with a later passport, and failed since. */
    private static final Duration DISMISSAL_WINDOW = Duration.ofDays(1);

    private final Node node;
    private final PassportAdmission admission;
    private final AdmissionTroubles troubles;
    private final InstantSource clock = InstantSource.system();
    private final Feature expiry;
    private final Feature cleanUp = Feature.every(IDLE_SECONDS, this::forgetEphemeral);
    private final AtomicReference<Bytes> presented;

    /** Limits the signature checks that host messages cause to one per tick. */
    private final AtomicBoolean received = new AtomicBoolean();

    public Enforcement(Node node, PassportAdmission admission) {
        this.node = node;
        this.admission = admission;
        this.troubles = new AdmissionTroubles(admission, node.config().security(), node.troubles(), clock);
        this.expiry = Feature.every(EXPIRY_SECONDS, admission::notifyListeners);
        this.presented = new AtomicReference<>(admission.credential());
        admission.onRevoked((peer, revocation) -> node.channel().send(peer, REVOCATION, revocation.encode()));
        node.channel().listen(REVOCATION, (_, body) -> receive(body));
        admission.addListener(this::onChange);
        admission.authorities().addListener(this::evictForeign);
        onChange(); // a revocation may have arrived since the agent started
        troubles.update(true);
    }

    private void receive(Bytes body) {
        Revocation revocation = Revocation.read(body);
        if (revocation != null && !received.getAndSet(true)) {
            admission.revocations().add(revocation);
        }
    }

    private void onChange() {
        Bytes own = admission.credential();
        if (!presented.getAndSet(own).equals(own)) {
            node.channel().greetAgain();
        }
        if (admission.isRequired()) {
            node.channel().evictIf(peer -> {
                Credential credential = Credential.read(peer.credential());
                return credential == null || admission.recheck(credential) != null;
            });
        }
    }

    private void evictForeign() {
        if (admission.isRequired()) {
            node.channel().evictIf(peer -> {
                Credential credential = Credential.read(peer.credential());
                return credential == null || !admission.isTrusted(credential);
            });
        }
    }

    private void forgetEphemeral() {
        Roster roster = node.view().roster();
        admission.forgetEphemeral(roster::isLive);
        node.channel().removeIdle(peer -> {
            Credential credential = Credential.read(peer.credential());
            return credential != null && credential.isEphemeral() && !roster.isLive(peer.id());
        });
    }

    @Override
    public void tick() {
        View view = node.view();
        received.set(false);
        admission.tick();
        expiry.tick();
        cleanUp.tick();
        admission.forgetRejectionByJob(view.roster());
        troubles.update(view.roster().live() <= 1);
        if (admission.isRequired() && view.roster().dead() > 0) {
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
