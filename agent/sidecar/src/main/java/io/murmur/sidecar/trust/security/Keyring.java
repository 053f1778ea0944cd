package io.murmur.sidecar.trust.security;

import io.murmur.config.text.TextFile;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import javax.crypto.spec.SecretKeySpec;
import org.jspecify.annotations.Nullable;

/**
 * A swarm's name and keys. The first (primary) key encrypts, and every key decrypts. To rotate keys without downtime,
 * append the new key on all agents, then make it primary on all agents, then remove the old one.
 */
public final class Keyring {
    /** The length of a key. */
    public static final int KEY_BYTES = 32;

    private final String swarm;
    private final List<Key> keys;

    /** A key and the id that datagrams carry for it. The id reveals nothing about the key. */
    record Key(int id, SecretKeySpec secret) {
        String encoded() {
            return Base64.getEncoder().encodeToString(secret.getEncoded());
        }
    }

    private Keyring(String swarm, List<Key> keys) {
        this.swarm = swarm;
        this.keys = keys;
    }

    /**
     * Parses keys in Base64.
     *
     * @throws IllegalArgumentException if there is no key, a key is not 32 bytes in Base64, or two keys have the same
     *     id
     */
    public static Keyring of(String swarm, List<String> encoded) {
        if (encoded.isEmpty()) {
            throw new IllegalArgumentException("a keyring needs at least one key");
        }
        List<Key> keys = new ArrayList<>();
        for (String text : encoded) {
            Key key = key(decode(text));
            if (keys.stream().anyMatch(other -> other.id == key.id)) {
                throw new IllegalArgumentException("two keys in the keyring are identical, or have the same id");
            }
            keys.add(key);
        }
        return new Keyring(swarm, List.copyOf(keys));
    }

    /** Returns the key ids in order, the primary key's first. */
    public List<Integer> keyIds() {
        return keys.stream().map(Key::id).toList();
    }

    /** Returns the id of a key given in Base64. */
    public static int keyId(String encoded) {
        return key(decode(encoded)).id;
    }

    /** Formats a key id as four hex digits. */
    public static String formatId(int id) {
        return HexFormat.of().toHexDigits((short) id);
    }

    /** Returns the keys in Base64, as a key file stores them. */
    public List<String> encoded() {
        return keys.stream().map(Key::encoded).toList();
    }

    /** Returns a keyring with a key appended. */
    public Keyring plus(String encoded) {
        return of(swarm, Stream.concat(encoded().stream(), Stream.of(encoded)).toList());
    }

    /** Returns a keyring with only the keys that have these ids, in this order. At least one must match. */
    public Keyring only(List<Integer> ids) {
        List<Key> chosen = new ArrayList<>();
        ids.forEach(id -> keys.stream().filter(key -> key.id == id).findFirst().ifPresent(chosen::add));
        if (chosen.isEmpty()) {
            throw new IllegalArgumentException("a keyring needs at least one key");
        }
        return new Keyring(swarm, List.copyOf(chosen));
    }

    /** Returns a new random key in Base64. */
    public static String generate(SecureRandom random) {
        byte[] key = new byte[KEY_BYTES];
        random.nextBytes(key);
        return Base64.getEncoder().encodeToString(key);
    }

    private static byte[] decode(String text) {
        byte[] bytes;
        try {
            bytes = Base64.getDecoder().decode(TextFile.withoutMark(text).strip());
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException("a key is not Base64", e);
        }
        if (bytes.length != KEY_BYTES) {
            throw new IllegalArgumentException("a key has " + bytes.length + " bytes, expected " + KEY_BYTES);
        }
        return bytes;
    }

    private static Key key(byte[] bytes) {
        return new Key(tag("murmur key id", bytes), new SecretKeySpec(bytes, "AES"));
    }

    @Override
    public boolean equals(@Nullable Object object) {
        return object instanceof Keyring other && swarm.equals(other.swarm) && keys.equals(other.keys);
    }

    @Override
    public int hashCode() {
        return Objects.hash(swarm, keys);
    }

    String swarm() {
        return swarm;
    }

    /**
     * Returns a 16-bit hash of the swarm's name, which cheaply distinguishes most swarms. The full name is
     * authenticated too.
     */
    int swarmTag() {
        return tag("murmur swarm id", swarm.getBytes(StandardCharsets.UTF_8));
    }

    List<Key> keys() {
        return keys;
    }

    private static int tag(String purpose, byte[] bytes) {
        try {
            MessageDigest digest = MessageDigest.getInstance("SHA-256");
            digest.update(purpose.getBytes(StandardCharsets.US_ASCII));
            return (short) Gcm.SHORTS.get(digest.digest(bytes), 0) & 0xFFFF;
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every JDK has SHA-256", e);
        }
    }
}
