package io.murmur.sidecar.feature.enrol;

import io.murmur.config.Config;
import io.murmur.config.HostPort;
import io.murmur.config.text.ConfigException;
import io.murmur.config.text.TextFile;
import io.murmur.protocol.merkle.Domain;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.wire.Bytes;
import io.murmur.protocol.wire.RecordReader;
import io.murmur.protocol.wire.RecordWriter;
import io.murmur.sidecar.api.http.Encodings;
import io.murmur.sidecar.trust.security.OwnerKey;
import io.murmur.sidecar.trust.security.PassportAdvice;
import io.murmur.sidecar.trust.security.SecretFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.zip.CRC32;

/**
 * A secret that an agent exchanges for a passport. The secret is an Ed25519 key: the agent signs its request with it,
 * and the issuer stores only the public key. Neither the network nor the issuer's disk reveals a token.
 *
 * @param fingerprint identifies the swarm's authority; empty in a token that works only together with the swarm's key
 * @param untilMillis its end, exclusive, in milliseconds since 1970, or {@link #NO_END}. The issuer's record decides
 * @param seeds gossip addresses or names of issuers
 * @param kind whom it admits. The issuer's record decides
 */
public record JoinToken(OwnerKey key, Bytes fingerprint, long untilMillis, List<HostPort> seeds, Kind kind) {

    public enum Kind {
        LASTING,
        EPHEMERAL,
        /** A team's jobs, which are no members. Its seeds are gateways. */
        TEAM
    }

    /** The end of a token that has none, or does not state it. */
    public static final long NO_END = TokenTerms.NEVER;

    /** The most seeds that a token carries. */
    public static final int SEEDS_MAX = 4;

    /** Holds the token of {@code murmur join}, which its agent inherits. */
    public static final String VARIABLE = "MURMUR_JOIN_TOKEN";

    static final int FINGERPRINT_BYTES = 16;

    private static final String PREFIX = "murmur-join-";
    private static final String DELIVERING_PREFIX = "murmur-join2-";
    private static final Pattern TEXT = Pattern.compile(PREFIX + "([A-Za-z0-9_-]{43})@(\\S+:\\d+)");
    private static final Pattern DELIVERING = Pattern.compile(DELIVERING_PREFIX + "([A-Za-z0-9_-]*)");
    private static final Pattern SPACE = Pattern.compile("[\\s\\p{Z}\\p{Cf}]");
    private static final int SEED_BYTES_MAX = 300;
    private static final int EPHEMERAL_CODE = 1;
    private static final int TEAM_CODE = 2;

    /** These characters encode the length of the token. */
    private static final int LENGTH_CHARACTERS = 3;

    /** Creates a token that works only together with the swarm's key. */
    public JoinToken(OwnerKey key, HostPort issuer) {
        this(key, Bytes.NONE, NO_END, List.of(issuer), Kind.LASTING);
    }

    /**
     * Creates a token for which an issuer also delivers the swarm's keys.
     *
     * @param authority the public key that signed the issuers' delegations
     * @param seeds at least one; those after the first {@link #SEEDS_MAX} are left out
     */
    public static JoinToken of(OwnerKey key, Bytes authority, long untilMillis, List<HostPort> seeds) {
        if (seeds.isEmpty()) {
            throw new IllegalArgumentException("a join token needs a seed");
        }
        return new JoinToken(
                key,
                fingerprintOf(authority),
                untilMillis,
                seeds.stream().distinct().limit(SEEDS_MAX).toList(),
                Kind.LASTING);
    }

    /** Returns this token, which must deliver keys, as one for ephemeral members. */
    public JoinToken asEphemeral() {
        return new JoinToken(key, fingerprint, untilMillis, seeds, Kind.EPHEMERAL);
    }

    public JoinToken forTeam() {
        return new JoinToken(key, fingerprint, untilMillis, seeds, Kind.TEAM);
    }

    public boolean ephemeral() {
        return kind == Kind.EPHEMERAL;
    }

    static Bytes fingerprintOf(Bytes authority) {
        return new RecordWriter()
                .hash(new Hasher().hash(Domain.IDENTITY, authority.toArray(), 0, authority.length()))
                .toBytes()
                .part(0, FINGERPRINT_BYTES);
    }

    /** Returns whether the token needs neither the swarm's key nor the authority's. */
    public boolean deliversKeys() {
        return fingerprint.length() > 0;
    }

    /** Returns whether the token names the authority with this public key. One that delivers no keys names none. */
    public boolean belongsTo(Bytes authority) {
        return fingerprint.equals(fingerprintOf(authority));
    }

    /** Parses a token of either form, ignoring what was copied along with it, and white space within it. */
    public static JoinToken parse(String text) throws JoinException {
        String word = SPACE.matcher(text).replaceAll("");
        Matcher delivering = DELIVERING.matcher(word);
        if (delivering.find()) {
            return parseDelivering(delivering.group(1));
        }
        Matcher parts = TEXT.matcher(text);
        try {
            if (parts.find()) {
                return new JoinToken(
                        OwnerKey.of(Base64.getUrlDecoder().decode(parts.group(1)), new Hasher()),
                        HostPort.parse(parts.group(2)));
            }
        } catch (IllegalArgumentException e) {
            // reported below
        }
        if (word.isEmpty()) {
            throw malformed("the join token is empty");
        }
        throw malformed(
                word.contains(PREFIX) || DELIVERING_PREFIX.startsWith(word)
                        ? "the join token is truncated or mistyped: copy it again"
                        : "that is no join token: `murmur invite` prints one, which starts with murmur-join");
    }

    private static JoinToken parseDelivering(String rest) throws JoinException {
        int length = statedLength(rest);
        if (rest.length() < length) {
            throw malformed("the join token is truncated: characters are missing, so copy it again");
        }
        String digits = rest.substring(0, length);
        try {
            RecordReader from = new RecordReader(decode(digits));
            int _ = from.u16();
            JoinToken token = new JoinToken(
                    OwnerKey.of(from.bytes(OwnerKey.SECRET_BYTES).toArray(), new Hasher()),
                    from.bytes(FINGERPRINT_BYTES),
                    from.u64(),
                    from.list(from.u8(), seed -> HostPort.parse(seed.text(SEED_BYTES_MAX))),
                    from.remaining() <= Integer.BYTES
                            ? Kind.LASTING
                            : from.u8() == TEAM_CODE ? Kind.TEAM : Kind.EPHEMERAL);
            // The encoding is canonical, so this checks the length and the checksum.
            if (!token.seeds.isEmpty() && token.text().equals(DELIVERING_PREFIX + digits)) {
                return token;
            }
        } catch (IllegalArgumentException e) {
            // reported below
        }
        throw malformed("the join token is mistyped: its checksum is wrong, so copy it again");
    }

    /** Returns how many characters belong to the token. */
    private static int statedLength(String digits) {
        return digits.length() < LENGTH_CHARACTERS
                ? LENGTH_CHARACTERS
                : Math.ceilDiv(new RecordReader(decode(digits.substring(0, LENGTH_CHARACTERS))).u16() * Byte.SIZE, 6);
    }

    private static Bytes decode(String digits) {
        return Bytes.of(Base64.getUrlDecoder().decode(digits));
    }

    private static JoinException malformed(String message) {
        return new JoinException(JoinException.Reason.MALFORMED, message);
    }

    /**
     * Reads the token that the settings specify, or else that in {@link #VARIABLE}.
     *
     * @throws IOException with a message for operators, which never contains the secret
     */
    static JoinToken configured(Config.Security security) throws IOException {
        String file = security.joinTokenFile();
        boolean inherits = security.joinToken().isEmpty();
        String text = inherits ? System.getenv().getOrDefault(VARIABLE, "") : security.joinToken();
        if (file.isEmpty() && text.isEmpty()) {
            throw new IOException("the agent has neither a join token nor a valid delegation: "
                    + new PassportAdvice(security.passport()).enrolAgain());
        }
        try {
            JoinToken token = parse(file.isEmpty() ? text : read(Path.of(file)));
            if (token.kind == Kind.TEAM) {
                throw malformed("a team's token enrols no agent; run its job with `murmur join TOKEN -- COMMAND`");
            }
            return token;
        } catch (JoinException e) {
            throw new IOException(
                    (!file.isEmpty() ? file : inherits ? VARIABLE : "security.joinToken") + ": " + e.getMessage(), e);
        }
    }

    /** Returns whether an agent has no passport yet, and will enrol with an ephemeral token. */
    public static boolean enrolsEphemeral(Config.Security security) {
        try {
            return !security.passport().isEmpty()
                    && Files.notExists(Path.of(security.passport()))
                    && configured(security).ephemeral();
        } catch (IOException e) {
            return false; // the agent reports it when it enrols
        }
    }

    private static String read(Path file) throws IOException {
        try {
            String text = TextFile.read(file);
            String error = SecretFile.permissionError(file);
            if (!error.isEmpty()) {
                throw new IOException(error);
            }
            return text;
        } catch (ConfigException e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    /** Returns the number under which the issuer lists the token. It is not secret. */
    public long id() {
        return key.id();
    }

    /** Returns what an issuer stores. */
    public TokenTerms terms(Bytes authority, int uses) {
        return new TokenTerms(
                key.publicKey(), OwnerKey.idOf(authority), untilMillis, uses, deliversKeys(), ephemeral(), null);
    }

    /** Returns a line for operators, who cannot read the addresses in the token's text. */
    public String describeSeeds() {
        return "the token leads to " + seeds.stream().map(HostPort::toString).collect(Collectors.joining(", "))
                + (kind == Kind.TEAM ? ", over TCP" : ", over UDP");
    }

    /** Returns the token with its secret. */
    public String text() {
        Base64.Encoder base64 = Base64.getUrlEncoder().withoutPadding();
        if (!deliversKeys()) {
            return PREFIX + base64.encodeToString(key.secret()) + "@" + seeds.getFirst();
        }
        RecordWriter fields = new RecordWriter()
                .bytes(Bytes.of(key.secret()))
                .bytes(fingerprint)
                .u64(untilMillis)
                .u8(seeds.size());
        seeds.forEach(seed -> fields.text(seed.toString()));
        if (kind != Kind.LASTING) {
            fields.u8(kind == Kind.TEAM ? TEAM_CODE : EPHEMERAL_CODE);
        }
        RecordWriter to = new RecordWriter()
                .u16(Short.BYTES + fields.length() + Integer.BYTES)
                .bytes(fields.toBytes());
        CRC32 checksum = new CRC32();
        checksum.update(to.toArray());
        return DELIVERING_PREFIX
                + base64.encodeToString(to.u32((int) checksum.getValue()).toArray());
    }

    /** Omits the secret, which must not appear in a log. */
    @Override
    public String toString() {
        return "join token " + Encodings.hex(id());
    }
}
