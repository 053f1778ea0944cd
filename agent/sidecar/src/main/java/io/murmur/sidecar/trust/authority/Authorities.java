package io.murmur.sidecar.trust.authority;

import io.murmur.protocol.identity.Passport;
import io.murmur.protocol.identity.SignatureCheck;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.wire.Bytes;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The public keys of the authorities that an agent trusts. There are several while the authority is being replaced.
 * Thread-safe.
 */
public final class Authorities {
    private final List<Runnable> listeners = new CopyOnWriteArrayList<>();
    private volatile List<Bytes> keys;

    /** An agent validates its own passport several times a second, and hashing it is a tenth of its idle work. */
    private volatile @Nullable Valid lastValid;

    private record Valid(List<Bytes> keys, Credential credential) {}

    /** Trusts these keys. The first is the current one. */
    public Authorities(List<Bytes> keys) {
        this.keys = List.copyOf(keys);
    }

    public static Authorities of(Bytes key) {
        return new Authorities(List.of(key));
    }

    /**
     * Reads the setting {@code security.authority}.
     *
     * @param setting the path of the key file, the file's text, or empty in a swarm without an authority
     * @throws IllegalArgumentException if a key is missing or malformed
     */
    public static Authorities read(String setting) {
        try {
            if (setting.isEmpty()) {
                return new Authorities(List.of());
            }
            Path file = fileOf(setting);
            List<Bytes> keys = file == null ? SwarmFile.AUTHORITY.parseAll(setting) : SwarmFile.AUTHORITY.readAll(file);
            return new Authorities(keys.stream().distinct().toList());
        } catch (SwarmFileException | InvalidPathException e) {
            throw new IllegalArgumentException("security.authority: " + e.getMessage(), e);
        }
    }

    /** Returns the file that the setting {@code security.authority} names, or null if it holds the keys itself. */
    public static @Nullable Path fileOf(String setting) {
        return setting.contains("-----BEGIN ") ? null : Path.of(setting);
    }

    /** Returns the key that new passports should chain to; empty in a swarm without an authority. */
    public Bytes current() {
        List<Bytes> now = keys;
        return now.isEmpty() ? Bytes.NONE : now.getFirst();
    }

    /** Returns all trusted keys, the current one first. */
    public List<Bytes> all() {
        return keys;
    }

    /** Returns whether {@code isSignedBy} accepts a trusted key. */
    public boolean anySigned(Predicate<Bytes> isSignedBy) {
        return keys.stream().anyMatch(isSignedBy);
    }

    /** Returns the trusted key that a passport chains to, or null. */
    public @Nullable Bytes signerOf(Credential credential, SignatureCheck signatures) {
        return keys.stream()
                .filter(key ->
                        credential.validate(key, 0, signatures, new Hasher()) != Passport.ValidationError.FOREIGN)
                .findFirst()
                .orElse(null);
    }

    /** Returns a check for code that knows one authority: it accepts the signature of any trusted key for that one's. */
    public SignatureCheck asOne(SignatureCheck signatures) {
        return (key, subject, signature) -> {
            List<Bytes> now = keys;
            return now.contains(key)
                    ? now.stream().anyMatch(each -> signatures.verify(each, subject, signature))
                    : signatures.verify(key, subject, signature);
        };
    }

    /** Returns why a passport is invalid under every trusted key, or null if it is valid. Ignores revocations. */
    public Passport.@Nullable ValidationError validate(
            Credential credential, long nowMillis, SignatureCheck signatures) {
        Valid candidate = new Valid(keys, credential);
        Passport passport = credential.passport();
        if (candidate.equals(lastValid) && nowMillis >= passport.fromMillis() && nowMillis < passport.untilMillis()) {
            return null;
        }
        for (Bytes key : candidate.keys) {
            Passport.ValidationError error = credential.validate(key, nowMillis, signatures, new Hasher());
            if (error == null) {
                lastValid = candidate;
            }
            if (error != Passport.ValidationError.FOREIGN) {
                return error;
            }
        }
        return Passport.ValidationError.FOREIGN;
    }

    /** Replaces the keys. If they differ, runs the listeners on this thread. */
    public synchronized void set(List<Bytes> next) {
        if (!next.equals(keys)) {
            keys = List.copyOf(next);
            listeners.forEach(Runnable::run);
        }
    }

    /** Adds a listener that runs after each change of the keys or of their order. It must not block. */
    public void addListener(Runnable listener) {
        listeners.add(listener);
    }
}
