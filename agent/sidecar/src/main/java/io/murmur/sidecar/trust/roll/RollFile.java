package io.murmur.sidecar.trust.roll;

import io.murmur.bls.BlsPublicKey;
import io.murmur.config.Platform;
import io.murmur.disk.DraftFile;
import io.murmur.disk.Readers;
import io.murmur.protocol.identity.IdentitySigner;
import io.murmur.protocol.identity.SignatureCheck;
import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.wire.Bytes;
import io.murmur.protocol.wire.RecordReader;
import io.murmur.protocol.wire.RecordWriter;
import io.murmur.sidecar.trust.authority.Authorities;
import io.murmur.sidecar.trust.authority.SwarmFile;
import io.murmur.sidecar.trust.authority.SwarmFileException;
import io.murmur.sidecar.trust.security.VoteSignatures;
import io.murmur.voting.census.proof.Place;
import io.murmur.voting.census.proof.Roll;
import io.murmur.voting.census.proof.RollHeader;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.zip.CRC32;
import java.util.zip.CheckedInputStream;
import java.util.zip.CheckedOutputStream;

/**
 * Writes and reads the file of a roll.
 *
 * <pre>
 * file   "murmur-roll-1\n", the signed header (sized), the places, CRC-32 of all before
 * place  a row, then the authority's signature of the place
 * </pre>
 */
public final class RollFile {
    private static final byte[] MAGIC = "murmur-roll-1\n".getBytes(StandardCharsets.US_ASCII);
    private static final int BUFFER_BYTES = 1 << 16;

    private RollFile() {}

    /**
     * Signs a roll, and creates or atomically replaces its file.
     *
     * @param rows 1 to {@link RollHeader#SIZE_MAX} rows with different ids and keys, in any order
     */
    public static RollHeader write(Path file, Collection<RollRow> rows, IdentitySigner authority)
            throws SwarmFileException {
        List<RollRow> sorted = rows.stream()
                .sorted(Comparator.comparing(row -> row.identity().id(), Long::compareUnsigned))
                .toList();
        RollTree tree = new RollTree();
        sorted.forEach(row -> tree.add(row.encode()));
        long weight = sorted.stream().mapToLong(RollRow::weight).sum();
        Hash subject = RollHeader.subject(tree.root(), sorted.size(), weight, new Hasher());
        RollHeader header = new RollHeader(tree.root(), sorted.size(), weight, authority.sign(subject));
        try (DraftFile draft = new DraftFile(file, Readers.ALL)) {
            try (OutputStream out = Files.newOutputStream(draft.path())) {
                write(out, header, sorted, authority);
            }
            draft.publish();
        } catch (IOException e) {
            throw new SwarmFileException(false, "cannot write " + file + SwarmFile.reason(e));
        }
        return header;
    }

    private static void write(OutputStream file, RollHeader header, List<RollRow> rows, IdentitySigner authority)
            throws IOException {
        CRC32 checksum = new CRC32();
        DataOutputStream out =
                new DataOutputStream(new CheckedOutputStream(new BufferedOutputStream(file, BUFFER_BYTES), checksum));
        out.write(MAGIC);
        out.write(new RecordWriter()
                .sized(header.write(new RecordWriter()).toBytes())
                .toArray());
        Hasher hasher = new Hasher();
        for (int place = 0; place < rows.size(); place++) {
            RollRow row = rows.get(place);
            Bytes key =
                    Objects.requireNonNull(BlsPublicKey.readTrusted(row.key())).encode();
            out.write(row.encode());
            out.write(authority
                    .sign(Place.subject(header.root(), place, row.identity().id(), key, hasher))
                    .toArray());
        }
        out.writeInt((int) checksum.getValue());
        out.flush();
    }

    /** Loads a roll, and verifies that the authority signed exactly these rows. */
    public static Roll read(Path file, Bytes authority) throws SwarmFileException {
        return read(file, Authorities.of(authority));
    }

    /** Reads a roll that one of several authorities has signed. */
    public static Roll read(Path file, Authorities authorities) throws SwarmFileException {
        CRC32 checksum = new CRC32();
        try (DataInputStream in = new DataInputStream(
                new CheckedInputStream(new BufferedInputStream(Files.newInputStream(file), BUFFER_BYTES), checksum))) {
            Roll roll = places(in, header(in, authorities, file), file);
            int expected = (int) checksum.getValue();
            if (in.readInt() != expected || in.read() >= 0) {
                throw damaged(file, "its checksum is wrong");
            }
            return roll;
        } catch (SwarmFileException e) {
            throw e;
        } catch (EOFException e) {
            throw damaged(file, "its end is missing");
        } catch (NoSuchFileException e) {
            throw new SwarmFileException(false, "there is no file " + file);
        } catch (IOException e) {
            throw new SwarmFileException(false, "cannot read " + file + SwarmFile.reason(e));
        }
    }

    private static RollHeader header(DataInputStream in, Authorities authorities, Path file) throws IOException {
        if (!Arrays.equals(MAGIC, in.readNBytes(MAGIC.length))) {
            throw new SwarmFileException(false, file + " is not a roll, as `murmur ca roll` writes it");
        }
        RecordReader from = new RecordReader(Bytes.of(in.readNBytes(in.readUnsignedShort())));
        RollHeader header = RollHeader.read(from);
        if (!from.isComplete()) {
            throw damaged(file, "its header is malformed");
        }
        if (!authorities.anySigned(key -> header.isSignedBy(key, new VoteSignatures(), new Hasher()))) {
            throw new SwarmFileException(false, file + " is not signed by this authority");
        }
        long heapBytes = 2L * header.size() * LoadedRoll.PLACE_BYTES;
        if (heapBytes > Runtime.getRuntime().maxMemory()) {
            throw new SwarmFileException(
                    false,
                    file + " needs a heap of " + Math.ceilDiv(heapBytes, 1 << 20) + " MiB: set -Xmx in "
                            + Platform.CURRENT.optionsVariable());
        }
        return header;
    }

    private static Roll places(DataInputStream in, RollHeader header, Path file) throws IOException {
        int size = header.size();
        int length = SignatureCheck.SIGNATURE_BYTES;
        LoadedRoll roll =
                new LoadedRoll(header, new long[size], new int[size], new BlsPublicKey[size], new byte[size * length]);
        RollTree tree = new RollTree();
        byte[] bytes = new byte[RollRow.BYTES];
        for (int place = 0; place < size; place++) {
            in.readFully(bytes);
            in.readFully(roll.signatures(), place * length, length);
            tree.add(bytes);
            RollRow row = RollRow.read(bytes);
            BlsPublicKey key = BlsPublicKey.readTrusted(row.key());
            if (key == null) {
                throw damaged(file, "the key of place " + place + " is malformed");
            }
            roll.agents()[place] = row.identity().id();
            roll.weights()[place] = row.weight();
            roll.keys()[place] = key;
        }
        if (!tree.root().equals(header.root())) {
            throw damaged(file, "its rows do not match the root that the authority signed");
        }
        return roll;
    }

    private static SwarmFileException damaged(Path file, String how) {
        return new SwarmFileException(true, file + " is damaged: " + how);
    }
}
