package io.murmur.sidecar.trust.authority;

import io.murmur.disk.DurableFiles;
import io.murmur.disk.Readers;
import io.murmur.protocol.identity.Passport;
import io.murmur.protocol.identity.Revocation;
import io.murmur.protocol.identity.SignatureCheck;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.wire.Bytes;
import io.murmur.sidecar.trust.security.OwnerKey;
import io.murmur.voting.census.proof.CensusCertificate;
import io.murmur.voting.countersign.Attestation;
import io.murmur.voting.countersign.Countersignature;
import io.murmur.voting.countersign.Countersignatures;
import io.murmur.voting.epoch.SignedEpoch;
import io.murmur.voting.epoch.Support;
import io.murmur.voting.proof.DecisionProof;
import io.murmur.voting.proof.EpochTrail;
import io.murmur.voting.proof.EquivocationProof;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A kind of armoured text file that operators, agents and the authority exchange.
 *
 * @param <T> the decoded content
 */
public final class SwarmFile<T> {
    /** The authority's secret key. */
    public static final SwarmFile<OwnerKey> AUTHORITY_KEY = new SwarmFile<>(
            "AUTHORITY KEY",
            "The secret key of a swarm's authority. It controls who belongs to the swarm: keep it offline.",
            key -> Bytes.of(key.secret()),
            (bytes, hasher) -> bytes.length() == OwnerKey.SECRET_BYTES ? OwnerKey.of(bytes.toArray(), hasher) : null);

    /** The authority's public key. */
    public static final SwarmFile<Bytes> AUTHORITY = new SwarmFile<>(
            "AUTHORITY PUBLIC KEY",
            "The public key of a swarm's authority. Every agent and every verifier needs it.",
            key -> key,
            (bytes, hasher) -> bytes.length() == SignatureCheck.PUBLIC_KEY_BYTES ? bytes : null);

    /** A step in the replacement of the authority. */
    public static final SwarmFile<AuthorityPlan> AUTHORITY_PLAN = new SwarmFile<>(
            "AUTHORITY PLAN",
            "A step in the replacement of a swarm's authority.",
            AuthorityPlan::encode,
            (bytes, hasher) -> AuthorityPlan.read(bytes));

    /** An agent's request for a passport. */
    public static final SwarmFile<PassportRequest> REQUEST = new SwarmFile<>(
            "REQUEST",
            "An agent's request for a passport. To issue one: murmur ca issue FILE",
            PassportRequest::encode,
            PassportRequest::read);

    /** An agent's identity, signed by the authority. */
    public static final SwarmFile<Passport> PASSPORT = new SwarmFile<>(
            "PASSPORT",
            "An agent's passport, signed by the authority of its swarm.",
            Passport::encode,
            (bytes, hasher) -> Passport.read(bytes));

    /** A passport that the authority or an issuer signed. */
    public static final SwarmFile<Credential> CREDENTIAL = new SwarmFile<>(
            "PASSPORT",
            "An agent's passport, signed by the authority of its swarm or by an issuer.",
            Credential::encode,
            (bytes, hasher) -> Credential.read(bytes));

    /** An agent's right to issue passports, signed by the authority. */
    public static final SwarmFile<Delegation> DELEGATION = new SwarmFile<>(
            "DELEGATION",
            "An agent's right to issue passports. Give it to that agent as security.delegation.",
            Delegation::encode,
            (bytes, hasher) -> Delegation.read(bytes));

    /** The secrets that one of a swarm's first issuers starts with, still encoded. */
    public static final SwarmFile<Bytes> ISSUER_TOKEN = new SwarmFile<>(
            "ISSUER TOKEN",
            "The secrets of one issuer. Use it on one machine only: murmur join --token-file FILE",
            bytes -> bytes,
            (bytes, hasher) -> bytes);

    /** The revocation of a passport, signed by the authority. */
    public static final SwarmFile<Revocation> REVOCATION = new SwarmFile<>(
            "REVOCATION",
            "The revocation of an agent's passport. To publish it: murmur revoke FILE",
            Revocation::encode,
            (bytes, hasher) -> Revocation.read(bytes));

    /** All revocations and retirements that an agent knows. */
    public static final SwarmFile<RevocationList> REVOCATIONS = new SwarmFile<>(
            "REVOCATION LIST",
            "Whom a swarm's authority no longer trusts. To use it: murmur verify --revocations FILE",
            RevocationList::encode,
            RevocationList::read);

    /** The public key of a new swarm's ephemeral token. It follows an issuer's token in the same file. */
    public static final SwarmFile<Bytes> EPHEMERAL_KEY = new SwarmFile<>(
            "EPHEMERAL KEY",
            "The public key by which the issuer recognises ephemeral.token",
            bytes -> bytes,
            (bytes, hasher) -> bytes);

    /** The capacity of a new swarm. It follows an issuer's token in the same file. */
    public static final SwarmFile<InitialCapacity> CAPACITY = new SwarmFile<>(
            "CAPACITY",
            "The capacity that the swarm starts with. To show or change it: murmur capacity",
            InitialCapacity::encode,
            (bytes, hasher) -> InitialCapacity.read(bytes));

    /** The authority's permit for an agent to change the swarm's keys. */
    public static final SwarmFile<KeyPermit> KEY_PERMIT = new SwarmFile<>(
            "KEY PERMIT",
            "Lets one agent change the keys of its swarm. At that agent: murmur keys permit FILE",
            KeyPermit::encode,
            (bytes, hasher) -> KeyPermit.read(bytes));

    /** A voter set signed by the authority: the first one, a replacement or a checkpoint. */
    public static final SwarmFile<SignedEpoch> FOUNDING = new SwarmFile<>(
            "FOUNDING",
            "The first voters of a swarm, signed by its authority.",
            SignedEpoch::encode,
            SignedEpoch::read);

    /** The statements of agents that support the weight rule with factors. */
    public static final SwarmFile<List<Support>> SUPPORT = new SwarmFile<>(
            "SUPPORT",
            "Agents that support weight factors. To use it: murmur ca found --support FILE",
            statements -> Support.encode(statements),
            (bytes, hasher) -> Support.read(bytes));

    /** The result of a question, with its proof. */
    public static final SwarmFile<DecisionProof> CERTIFICATE = new SwarmFile<>(
            "CERTIFICATE",
            "A decision of a swarm. To check it: murmur verify FILE --authority authority.pub",
            DecisionProof::encode,
            DecisionProof::read);

    /** The post-quantum part of a certificate. It follows the certificate in the same file. */
    public static final SwarmFile<Countersignatures> COUNTERSIGNATURES = new SwarmFile<>(
            "COUNTERSIGNATURES",
            "Its countersignatures. To check both: murmur verify FILE --authority authority-pq.pub --post-quantum",
            Countersignatures::encode,
            (bytes, hasher) -> Countersignatures.read(bytes));

    /** The authority's ML-DSA-87 public key. It follows the Ed25519 key in the same file. */
    public static final SwarmFile<Bytes> POST_QUANTUM_AUTHORITY = new SwarmFile<>(
            "POST QUANTUM AUTHORITY PUBLIC KEY",
            "Its post-quantum public key, for murmur verify --post-quantum.",
            key -> key,
            (bytes, hasher) -> bytes.length() == Countersignature.KEY_BYTES ? bytes : null);

    /** A voter's ML-DSA-87 public key. */
    public static final SwarmFile<VoterKey> VOTER_KEY = new SwarmFile<>(
            "POST QUANTUM VOTER KEY",
            "A voter's post-quantum public key. To attest it: murmur ca attest founding.epoch *.pqkey",
            VoterKey::encode,
            (bytes, hasher) -> VoterKey.read(bytes));

    /** The post-quantum keys of a voter set, signed by the authority. */
    public static final SwarmFile<Attestation> ATTESTATION = new SwarmFile<>(
            "ATTESTATION",
            "The post-quantum keys of a swarm's voters. To publish it: murmur attestation publish FILE",
            Attestation::encode,
            (bytes, hasher) -> Attestation.read(bytes));

    /** The chain of epochs that leads to the current voter set. */
    public static final SwarmFile<EpochTrail> VOTERS = new SwarmFile<>(
            "VOTERS",
            "The current voters of a swarm. To confirm them: murmur ca checkpoint FILE",
            EpochTrail::encode,
            EpochTrail::read);

    /** Proof that a voter signed conflicting messages. */
    public static final SwarmFile<EquivocationProof> EVIDENCE = new SwarmFile<>(
            "EVIDENCE",
            "A voter signed two conflicting messages. To check it: murmur verify FILE --authority authority.pub",
            EquivocationProof::encode,
            EquivocationProof::read);

    /** An agent's request for a place on a roll. */
    public static final SwarmFile<RollRequest> ROLL_REQUEST = new SwarmFile<>(
            "ROLL REQUEST",
            "An agent's request for a place on the roll. To sign a roll: murmur ca roll FILE...",
            RollRequest::encode,
            (bytes, hasher) -> RollRequest.read(bytes));

    /** The result of a census, with its proof. */
    public static final SwarmFile<CensusCertificate> CENSUS = new SwarmFile<>(
            "CENSUS CERTIFICATE",
            "The result of a census. To check it: murmur verify FILE --authority authority.pub --roll swarm.roll",
            CensusCertificate::encode,
            (bytes, hasher) -> CensusCertificate.read(bytes));

    /** The signed proof of a key, still encoded. */
    public static final SwarmFile<Bytes> PROOF = new SwarmFile<>(
            "PROOF",
            "The proof of a key. To check it: murmur verify FILE --authority authority.pub --signers N",
            bytes -> bytes,
            (bytes, hasher) -> bytes);

    /** Exceeds the certificate of 160 voters whose weights have changed daily for years. */
    private static final int BYTES_MAX = 128 << 20;

    private static final int HEAD_BYTES = 1 << 20;

    private final String title;
    private final String note;
    private final Function<T, Bytes> encode;
    private final BiFunction<Bytes, Hasher, @Nullable T> decode;

    private SwarmFile(
            String title, String note, Function<T, Bytes> encode, BiFunction<Bytes, Hasher, @Nullable T> decode) {
        this.title = title;
        this.note = note;
        this.encode = encode;
        this.decode = decode;
    }

    /** Returns the text of the file. */
    public String text(T content) {
        return note + "\n" + Armour.write(title, encode.apply(content));
    }

    /** Returns a file's content after verifying its checksum, without decoding it. */
    public Bytes bytes(Path file) throws SwarmFileException {
        byte[] bytes = load(file);
        try {
            return Armour.read(title, bytes);
        } catch (SwarmFileException e) {
            throw new SwarmFileException(e.isDamaged(), file + " " + e.getMessage());
        }
    }

    private static byte[] load(Path file) throws SwarmFileException {
        try (InputStream in = Files.newInputStream(file)) {
            byte[] head = in.readNBytes(HEAD_BYTES);
            if (head.length < HEAD_BYTES
                    || !new String(head, StandardCharsets.ISO_8859_1)
                            .replace("\0", "")
                            .contains("BEGIN MURMUR")) {
                return head; // all of it, or enough to tell that it is another kind of file
            }
            // A small heap cannot hold the limit. A pipe has no size, so the read is limited too.
            byte[] bytes = Files.size(file) < BYTES_MAX
                    ? new SequenceInputStream(new ByteArrayInputStream(head), in).readNBytes(BYTES_MAX)
                    : null;
            if (bytes == null || bytes.length == BYTES_MAX) {
                throw new IOException("it is too large");
            }
            return bytes;
        } catch (NoSuchFileException e) {
            throw new SwarmFileException(false, "there is no file " + file);
        } catch (IOException e) {
            throw new SwarmFileException(false, "cannot read " + file + reason(e));
        }
    }

    /** Reads a file that may hold several blocks of this kind. */
    public List<T> readAll(Path file) throws SwarmFileException {
        return readAll(file, new String(load(file), StandardCharsets.ISO_8859_1));
    }

    private List<T> readAll(Path file, String text) throws SwarmFileException {
        try {
            return parseAll(text);
        } catch (SwarmFileException e) {
            throw new SwarmFileException(e.isDamaged(), file + " " + e.getMessage());
        }
    }

    /** Also refuses the note or the last line of a block that has lost its first line, which would pass for other text. */
    List<T> readAllStrictly(Path file) throws SwarmFileException {
        String text = new String(load(file), StandardCharsets.ISO_8859_1).replace("\0", "");
        List<T> all = readAll(file, text);
        for (String mark : List.of(note.substring(0, 12), "END MURMUR " + title)) {
            if (text.split(Pattern.quote(mark), -1).length - 1 > all.size()) {
                throw new SwarmFileException(true, file + " is damaged: a part of it is missing");
            }
        }
        return all;
    }

    /** Returns whether a file is of this kind, even if it is damaged. */
    public boolean matches(Path file) {
        try {
            Bytes _ = bytes(file);
            return true;
        } catch (SwarmFileException e) {
            return e.isDamaged();
        }
    }

    public T read(Path file) throws SwarmFileException {
        return decodeOrThrow(bytes(file), file.toString());
    }

    public T parse(String text) throws SwarmFileException {
        return decodeOrThrow(Armour.read(title, text.getBytes(StandardCharsets.UTF_8)), "the text");
    }

    public List<T> parseAll(String text) throws SwarmFileException {
        List<T> all = new ArrayList<>();
        for (Bytes block : Armour.readAll(title, text.getBytes(StandardCharsets.UTF_8))) {
            all.add(decodeOrThrow(block, "a block"));
        }
        return all;
    }

    private T decodeOrThrow(Bytes bytes, String source) throws SwarmFileException {
        T content = decode.apply(bytes, new Hasher());
        if (content == null) {
            throw new SwarmFileException(false, source + " has an unsupported format version");
        }
        return content;
    }

    /**
     * Creates a file that only its owner can read.
     *
     * @throws FileAlreadyExistsException if the file exists; it is left unchanged
     */
    public void createPrivate(Path file, T content) throws FileAlreadyExistsException, SwarmFileException {
        write(file, text(content), Readers.OWNER);
    }

    /**
     * Creates a file.
     *
     * @throws FileAlreadyExistsException if the file exists; it is left unchanged
     */
    public void create(Path file, T content) throws FileAlreadyExistsException, SwarmFileException {
        write(file, text(content), Readers.ALL);
    }

    /** Creates or atomically replaces a file. */
    public void replace(Path file, T content) throws SwarmFileException {
        replaceText(file, text(content));
    }

    /** Creates or atomically replaces a file of several blocks. */
    static void replaceText(Path file, String content) throws SwarmFileException {
        if (Files.exists(file) && !Files.isRegularFile(file)) { // the rename would remove a device or a pipe
            throw new SwarmFileException(false, "cannot write " + file + ": it is not a regular file");
        }
        try {
            DurableFiles.createDirectories(DurableFiles.parent(file));
            DurableFiles.replace(file, content.getBytes(StandardCharsets.UTF_8), Readers.ALL);
        } catch (IOException e) {
            throw writeFailure(file, e);
        }
    }

    private static void write(Path file, String content, Readers readers)
            throws FileAlreadyExistsException, SwarmFileException {
        try {
            DurableFiles.createDirectories(DurableFiles.parent(file));
            DurableFiles.create(file, content.getBytes(StandardCharsets.UTF_8), readers);
        } catch (FileAlreadyExistsException e) {
            throw e;
        } catch (IOException e) {
            throw writeFailure(file, e);
        }
    }

    private static SwarmFileException writeFailure(Path file, IOException cause) {
        return new SwarmFileException(false, "cannot write " + file + reason(cause));
    }

    /** The messages of these exceptions usually contain only the file name. */
    public static String reason(IOException cause) {
        return switch (cause) {
            case AccessDeniedException _ -> ": permission denied";
            case NoSuchFileException _ -> ": no such directory";
            case FileSystemException known -> known.getReason() == null ? "" : ": " + known.getReason();
            default -> ": " + cause.getMessage();
        };
    }
}
