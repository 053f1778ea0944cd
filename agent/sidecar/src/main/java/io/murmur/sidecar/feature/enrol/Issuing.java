package io.murmur.sidecar.feature.enrol;

import io.murmur.config.Config;
import io.murmur.protocol.wire.Bytes;
import io.murmur.sidecar.api.http.Encodings;
import io.murmur.sidecar.feature.enrol.JoinTokenDocuments.EnrolmentsDocument;
import io.murmur.sidecar.host.node.Node;
import io.murmur.sidecar.trust.authority.Credential;
import io.murmur.sidecar.trust.authority.Delegation;
import io.murmur.sidecar.trust.authority.DelegationFile;
import io.murmur.sidecar.trust.authority.SwarmFile;
import io.murmur.sidecar.trust.authority.SwarmFileException;
import java.io.IOException;
import java.lang.System.Logger;
import java.nio.file.Path;
import java.util.List;
import java.util.function.LongPredicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** What an agent needs to be an issuer. Every agent with a passport file has it, because it may get a delegation. */
final class Issuing {
    private static final Logger LOG = System.getLogger("io.murmur.sidecar.enrol.Issuing");

    private final Node node;
    private final Trust trust;
    private final IssuerEntries entries;
    private final OwnDelegation delegation;
    private final IssuerDirectory directory;
    private final JoinTokens tokens;
    private final TokenSharing sharing;
    private final EnrolmentLog log;
    private final LongPredicate revoked;
    private boolean failing;

    /** Loads the delegation and the tokens. {@code revoked} takes an agent's id. */
    Issuing(Node node, Trust trust, IssuerEntries entries, LongPredicate revoked) {
        Config config = node.config();
        this.node = node;
        this.trust = trust;
        this.entries = entries;
        this.revoked = revoked;
        log = new EnrolmentLog(node, entries);
        delegation = new OwnDelegation(
                DelegationFile.paths(config),
                !config.security().delegation().isEmpty(),
                node.publicKey(),
                trust,
                node.troubles());
        directory = new IssuerDirectory(node, trust, entries);
        tokens = new JoinTokens(
                Path.of(config.store().dataDir(), JoinTokens.DIRECTORY),
                node.self().id(),
                trust::authority);
        sharing = new TokenSharing(node, tokens, entries, directory, revoked);
        delegation.poll();
    }

    Trust trust() {
        return trust;
    }

    OwnDelegation delegation() {
        return delegation;
    }

    IssuerDirectory directory() {
        return directory;
    }

    JoinTokens tokens() {
        return tokens;
    }

    EnrolmentLog log() {
        return log;
    }

    EnrolmentsDocument enrolments(String principal) {
        return log.list(directory.unrevoked(principal), revoked);
    }

    /** Follows the delegation, and shares the tokens. Blocks. Call it once a second, on one thread. */
    void tick() {
        List<DelegationFile> offers = entries.find(
                        node.view(),
                        IssuerEntries.OFFER + Encodings.hex(node.self().id()),
                        _ -> true)
                .flatMap(entry -> Stream.ofNullable(DelegationFile.decode(Bytes.of(entry.value()))))
                .distinct()
                .toList();
        delegation.poll(offers);
        directory.publish(delegation.current());
        share();
        RenewalTrouble.check(
                node.troubles(),
                passport(),
                delegation.current() == null ? List.of() : tokens.longLived(),
                trust.clock().millis());
    }

    private @Nullable Credential passport() {
        try {
            return SwarmFile.CREDENTIAL.read(Path.of(node.config().security().passport()));
        } catch (SwarmFileException reportedElsewhere) {
            return null;
        }
    }

    /** Exchanges the tokens with the other issuers now. */
    synchronized void share() {
        Delegation current = delegation.current();
        if (current == null) {
            return;
        }
        log.flush();
        try {
            sharing.exchange(current);
            failing = false;
        } catch (IOException e) {
            LOG.log(
                    failing ? Logger.Level.DEBUG : Logger.Level.ERROR,
                    "cannot save what other issuers report of the join tokens: " + e);
            failing = true;
        }
    }
}
