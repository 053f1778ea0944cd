package io.murmur.sidecar.authority;

import io.murmur.hierarchical.voting.epoch.EpochVoter;
import io.murmur.hierarchical.voting.epoch.Passport;
import io.murmur.hierarchical.voting.epoch.Revocation;
import io.murmur.hierarchical.voting.epoch.SignedEpoch;
import io.murmur.hierarchical.voting.proof.DecisionProof;
import io.murmur.hierarchical.voting.proof.EpochTrail;
import io.murmur.hierarchical.voting.proof.ProvenLie;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.wire.Bytes;
import io.murmur.sidecar.security.OwnerKey;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A kind of file that people, agents and the authority of a swarm give each other.
 *
 * @param <T> what such a file holds
 */
public final class SwarmFile<T> {
    /** The secret of an authority. */
    public static final SwarmFile<OwnerKey> AUTHORITY_KEY = new SwarmFile<>(
            "AUTHORITY KEY",
            "The secret key of a swarm's authority. With it anybody decides who belongs to the swarm: keep it offline.",
            key -> Bytes.of(key.secret()),
            (bytes, hasher) -> bytes.length() == OwnerKey.SECRET_BYTES ? OwnerKey.of(bytes.toArray(), hasher) : null);

    /** The public key of an authority. */
    public static final SwarmFile<Bytes> AUTHORITY = new SwarmFile<>(
            "AUTHORITY PUBLIC KEY",
            "The public key of a swarm's authority. Every agent needs it, and so does everybody who verifies.",
            key -> key,
            (bytes, hasher) -> bytes.length() == EpochVoter.KEY_BYTES ? bytes : null);

    /** An agent's request for a passport. */
    public static final SwarmFile<Request> REQUEST = new SwarmFile<>(
            "REQUEST",
            "An agent asks for a passport. The authority of its swarm answers with: murmur ca issue FILE",
            Request::encode,
            Request::read);

    /** The authority's word that an agent belongs to the swarm. */
    public static final SwarmFile<Passport> PASSPORT = new SwarmFile<>(
            "PASSPORT",
            "An agent's passport, signed by the authority of its swarm.",
            Passport::encode,
            (bytes, hasher) -> Passport.read(bytes));

    /** The authority's word that a passport holds no longer. */
    public static final SwarmFile<Revocation> REVOCATION = new SwarmFile<>(
            "REVOCATION",
            "The authority of a swarm revokes an agent's passport. To tell the swarm: murmur revoke FILE",
            Revocation::encode,
            (bytes, hasher) -> Revocation.read(bytes));

    /** The first voters of a swarm. */
    public static final SwarmFile<SignedEpoch> FOUNDING = new SwarmFile<>(
            "FOUNDING",
            "The first voters of a swarm, signed by its authority.",
            SignedEpoch::encode,
            SignedEpoch::read);

    /** The answer to a question, with what proves it. */
    public static final SwarmFile<DecisionProof> CERTIFICATE = new SwarmFile<>(
            "CERTIFICATE",
            "A decision of a swarm. To check it: murmur verify FILE --authority authority.pub",
            DecisionProof::encode,
            DecisionProof::read);

    /** How the present voters came to vote. */
    public static final SwarmFile<EpochTrail> VOTERS = new SwarmFile<>(
            "VOTERS",
            "The present voters of a swarm. Their authority confirms them with: murmur ca checkpoint FILE",
            EpochTrail::encode,
            EpochTrail::read);

    /** What proves that a voter lied. */
    public static final SwarmFile<ProvenLie> EVIDENCE = new SwarmFile<>(
            "EVIDENCE",
            "A voter signed two things that exclude each other. To check it: murmur verify FILE --authority authority.pub",
            ProvenLie::encode,
            ProvenLie::read);

    /** More than a certificate of 160 voters has whose weights changed every day for years. */
    private static final int BYTES_MAX = 128 << 20;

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

    /** Returns the text of a file that holds this. */
    public String text(T content) {
        return note + "\n" + Armour.write(title, encode.apply(content));
    }

    /** Returns the encoding of what a file holds, which may still be wrong inside. */
    public Bytes bytes(Path file) throws SwarmFileException {
        byte[] bytes;
        try (InputStream in = Files.newInputStream(file)) {
            bytes = in.readNBytes(BYTES_MAX);
            if (bytes.length == BYTES_MAX) {
                throw new IOException("it is far too long");
            }
        } catch (NoSuchFileException e) {
            throw new SwarmFileException(false, "there is no file " + file);
        } catch (IOException e) {
            throw new SwarmFileException(false, "cannot read " + file + reason(e));
        }
        try {
            return Armour.read(title, bytes);
        } catch (SwarmFileException e) {
            throw new SwarmFileException(e.isDamaged(), file + " " + e.getMessage());
        }
    }

    /** Returns whether a file holds something of this kind, which may be damaged. */
    public boolean isIn(Path file) {
        try {
            Bytes _ = bytes(file);
            return true;
        } catch (SwarmFileException e) {
            return e.isDamaged();
        }
    }

    /** Reads a file. */
    public T read(Path file) throws SwarmFileException {
        return decoded(bytes(file), file.toString());
    }

    /** Reads the text of a file. */
    public T parse(String text) throws SwarmFileException {
        return decoded(Armour.read(title, text.getBytes(StandardCharsets.UTF_8)), "the text");
    }

    private T decoded(Bytes bytes, String source) throws SwarmFileException {
        T content = decode.apply(bytes, new Hasher());
        if (content == null) {
            throw new SwarmFileException(false, source + " is of a version that this program does not know");
        }
        return content;
    }

    /**
     * Writes a new file that only its owner may read.
     *
     * @throws FileAlreadyExistsException if there is one, which stays as it is
     */
    public void createSecretly(Path file, T content) throws FileAlreadyExistsException, SwarmFileException {
        boolean posix = file.getFileSystem().supportedFileAttributeViews().contains("posix");
        FileAttribute<?>[] attributes = posix
                ? new FileAttribute<?>[] {
                    PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------"))
                }
                : new FileAttribute<?>[0];
        write(file, content, attributes);
    }

    /**
     * Writes a new file.
     *
     * @throws FileAlreadyExistsException if there is one, which stays as it is
     */
    public void create(Path file, T content) throws FileAlreadyExistsException, SwarmFileException {
        write(file, content);
    }

    /** Writes a file in the place of another one. A reader sees the old one or the new one, and no half of them. */
    public void replace(Path file, T content) throws SwarmFileException {
        try {
            Path draft = file.resolveSibling(file.getFileName() + ".new");
            Files.deleteIfExists(draft);
            write(draft, content);
            Files.move(draft, file, StandardCopyOption.REPLACE_EXISTING, StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException e) {
            throw unwritten(file, e);
        }
    }

    private void write(Path file, T content, FileAttribute<?>... attributes)
            throws FileAlreadyExistsException, SwarmFileException {
        try {
            Path folder = file.toAbsolutePath().getParent();
            if (folder != null) {
                Files.createDirectories(folder);
            }
            Files.createFile(file, attributes);
            fill(file, content);
        } catch (FileAlreadyExistsException e) {
            throw e;
        } catch (IOException e) {
            throw unwritten(file, e);
        }
    }

    private void fill(Path file, T content) throws IOException {
        ByteBuffer text = ByteBuffer.wrap(text(content).getBytes(StandardCharsets.UTF_8));
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
            while (text.hasRemaining()) {
                channel.write(text);
            }
            channel.force(true);
        } catch (IOException e) {
            // half a file would stand in the way of a whole one
            Files.deleteIfExists(file);
            throw e;
        }
    }

    private static SwarmFileException unwritten(Path file, IOException why) {
        return why instanceof SwarmFileException known
                ? known
                : new SwarmFileException(false, "cannot write " + file + reason(why));
    }

    /** The messages of these exceptions are mostly the name of the file. */
    private static String reason(IOException why) {
        return switch (why) {
            case AccessDeniedException _ -> ": that is not allowed";
            case NoSuchFileException _ -> ": there is no such folder";
            case FileSystemException known -> known.getReason() == null ? "" : ": " + known.getReason();
            default -> ": " + why.getMessage();
        };
    }
}
