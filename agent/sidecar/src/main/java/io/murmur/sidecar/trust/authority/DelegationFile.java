package io.murmur.sidecar.trust.authority;

import io.murmur.config.Config;
import io.murmur.protocol.identity.SignatureCheck;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.wire.Bytes;
import io.murmur.protocol.wire.RecordReader;
import io.murmur.protocol.wire.RecordWriter;
import io.murmur.sidecar.trust.security.OwnerKey;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The content of an issuer's delegation file.
 *
 * @param permit lets the issuer change the swarm's keys for as long as the delegation lasts; null for none
 */
public record DelegationFile(
        Delegation delegation, @Nullable KeyPermit permit) {
    /** The name of the file in the data directory. */
    public static final String NAME = "agent.delegation";

    /**
     * Signs a delegation.
     *
     * @param lifetime the longest lifetime of a passport
     * @param changesKeys whether to add a permit of the same validity
     */
    public static DelegationFile sign(
            Authority authority,
            Bytes issuer,
            String principal,
            Duration validity,
            Duration lifetime,
            boolean changesKeys) {
        return new DelegationFile(
                authority.delegate(issuer, principal, validity, lifetime),
                changesKeys ? authority.permit(OwnerKey.idOf(issuer), validity) : null);
    }

    /** Returns where an agent keeps its delegation: in {@code security.delegation}, or else in its data directory. */
    public static List<Path> paths(Config config) {
        List<Path> paths = new ArrayList<>();
        if (!config.security().delegation().isEmpty()) {
            paths.add(Path.of(config.security().delegation()));
        }
        if (!config.store().dataDir().isEmpty()) {
            paths.add(Path.of(config.store().dataDir(), NAME));
        }
        return paths.stream().distinct().toList();
    }

    public static DelegationFile read(Path file) throws SwarmFileException {
        return new DelegationFile(
                SwarmFile.DELEGATION.read(file),
                SwarmFile.KEY_PERMIT.matches(file) ? SwarmFile.KEY_PERMIT.read(file) : null);
    }

    /** Returns the permit in a file, or null if it has none or is unreadable. Verifies no signature. */
    public static @Nullable KeyPermit permitIn(Path file) {
        try {
            return SwarmFile.KEY_PERMIT.read(file);
        } catch (SwarmFileException e) {
            return null;
        }
    }

    public static DelegationFile parse(String text) throws SwarmFileException {
        return new DelegationFile(
                SwarmFile.DELEGATION.parse(text),
                text.contains("BEGIN MURMUR KEY PERMIT") ? SwarmFile.KEY_PERMIT.parse(text) : null);
    }

    public String text() {
        return SwarmFile.DELEGATION.text(delegation) + (permit == null ? "" : SwarmFile.KEY_PERMIT.text(permit));
    }

    /** Creates or atomically replaces a file. */
    public void write(Path file) throws SwarmFileException {
        SwarmFile.replaceText(file, text());
    }

    /** Returns the id of the issuer. */
    public long issuer() {
        return OwnerKey.idOf(delegation.issuer());
    }

    /** Returns whether an authority signed both parts, for the same agent. */
    public boolean isSignedBy(Bytes authority, SignatureCheck signatures) {
        return delegation.isSignedBy(authority, signatures, new Hasher())
                && (permit == null || (permit.agent() == issuer() && permit.isSignedBy(authority, signatures)));
    }

    /** Returns the binary form, for an entry. */
    public Bytes encode() {
        return new RecordWriter()
                .sized(delegation.encode())
                .sized(permit == null ? Bytes.NONE : permit.encode())
                .toBytes();
    }

    /** Decodes the binary form; null if it is malformed. Verifies no signature. */
    public static @Nullable DelegationFile decode(Bytes bytes) {
        RecordReader from = new RecordReader(bytes);
        Delegation delegation = Delegation.read(from.sized(Credential.BYTES_MAX));
        KeyPermit permit = KeyPermit.read(from.sized(KeyPermit.BYTES));
        return delegation != null && from.isComplete() ? new DelegationFile(delegation, permit) : null;
    }
}
