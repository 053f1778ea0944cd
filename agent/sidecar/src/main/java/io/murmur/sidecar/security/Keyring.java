package io.murmur.sidecar.security;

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
 * The keys of a swarm, and its name. The first key seals, and every key opens. To change the key without a pause, add the new
 * one last on all agents, then move it to the front on all agents, then remove the old one.
 */
public final class Keyring {
    /** Length of every key, in bytes. */
    public static final int KEY_BYTES = 32;

    private final String swarm;
    private final List<Key> keys;

    /** A key and its number in datagrams. The number reveals nothing about the key. */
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
     * Reads keys in Base64.
     *
     * @throws IllegalArgumentException if there is none, or one is not 32 bytes in Base64, or one is there twice
     */
    public static Keyring of(String swarm, List<String> encoded) {
        if (encoded.isEmpty()) {
            throw new IllegalArgumentException("a keyring needs at least one key");
        }
        List<Key> keys = new ArrayList<>();
        for (String text : encoded) {
            Key key = key(decode(text));
            if (keys.stream().anyMatch(other -> other.id == key.id)) {
                throw new IllegalArgumentException("two keys of the keyring are the same, or look the same");
            }
            keys.add(key);
        }
        return new Keyring(swarm, List.copyOf(keys));
    }

    /** Returns the numbers of the keys in their order. The first one seals. */
    public List<Integer> numbers() {
        return keys.stream().map(Key::id).toList();
    }

    /** Returns the number of a key in Base64. */
    public static int number(String encoded) {
        return key(decode(encoded)).id;
    }

    /** Returns a number of a key as people see it. */
    public static String text(int number) {
        return HexFormat.of().toHexDigits((short) number);
    }

    /** Returns the keys in Base64, as a key file has them. */
    public List<String> encoded() {
        return keys.stream().map(Key::encoded).toList();
    }

    /** Returns a keyring with one more key, which is the last. */
    public Keyring plus(String encoded) {
        return of(swarm, Stream.concat(encoded().stream(), Stream.of(encoded)).toList());
    }

    /** Returns a keyring with only the keys of these numbers, in this order. There must be at least one. */
    public Keyring only(List<Integer> numbers) {
        List<Key> chosen = new ArrayList<>();
        numbers.forEach(number ->
                keys.stream().filter(key -> key.id == number).findFirst().ifPresent(chosen::add));
        if (chosen.isEmpty()) {
            throw new IllegalArgumentException("a keyring needs at least one key");
        }
        return new Keyring(swarm, List.copyOf(chosen));
    }

    /** Returns a new key in Base64. */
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

    /** Returns 16 bits that tell most swarms apart at no cost. The whole name is authenticated as well. */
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
