package io.murmur.bls;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.wire.Bytes;
import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import supranational.blst.P1;
import supranational.blst.P1_Affine;

class BlsTest {
    private static final Hash YES = new Hasher().value(new byte[] {1}, 0, 1);
    private static final Hash NO = new Hasher().value(new byte[] {2}, 0, 1);

    private final BlsSecretKey ada = key(1);
    private final BlsSecretKey ben = key(2);
    private final BlsSecretKey cy = key(3);

    private static BlsSecretKey key(int number) {
        return BlsSecretKey.derive(ByteBuffer.allocate(32).putInt(number).array());
    }

    private static Bytes sum(Bytes... signatures) {
        return Objects.requireNonNull(Bls.add(List.of(signatures)));
    }

    private static List<BlsPublicKey> keys(BlsSecretKey... secrets) {
        return Stream.of(secrets).map(BlsSecretKey::publicKey).toList();
    }

    @Test
    void aSumVerifiesOnlyForItsSignersAndItsSubject() {
        Bytes sum = sum(ada.sign(YES), ben.sign(YES));
        assertTrue(Bls.verify(keys(ben, ada), YES, sum));
        assertTrue(Bls.verify(keys(ada, ben, cy), YES, sum(sum, cy.sign(YES))));
        assertFalse(Bls.verify(keys(ada, ben), NO, sum));
        assertFalse(Bls.verify(keys(ada), YES, sum));
        assertFalse(Bls.verify(keys(ada, ben, cy), YES, sum));
        assertFalse(Bls.verify(keys(ada, ben), YES, sum(sum, ben.sign(YES))));
    }

    @Test
    void theEmptySumProvesNothing() {
        assertFalse(Bls.verify(List.of(), YES, sum()));
        assertFalse(Bls.verify(keys(ada), YES, sum()));
    }

    @Test
    void aSignatureWithAnyChangedBitIsRefused() {
        byte[] signature = ada.sign(YES).toArray();
        assertTrue(Bls.verify(keys(ada), YES, Bytes.of(signature)));
        for (int bit = 0; bit < 8 * signature.length; bit++) {
            byte[] changed = signature.clone();
            changed[bit / 8] ^= (byte) (1 << (bit % 8));
            assertFalse(Bls.verify(keys(ada), YES, Bytes.of(changed)), "bit " + bit);
        }
        assertNull(Bls.add(List.of(ada.sign(YES), Bytes.of(new byte[Bls.SIGNATURE_BYTES]))));
        assertNull(Bls.add(List.of(Bytes.NONE)));
    }

    @Test
    void aKeyThatCancelsAnotherHasNoProofOfPossession() {
        P1 difference =
                new P1(ben.publicKey().point()).add(new P1(ada.publicKey().point()).neg());
        BlsPublicKey rogue = new BlsPublicKey(difference.to_affine());
        assertTrue(Bls.verify(List.of(ada.publicKey(), rogue), YES, ben.sign(YES)), "why proofs are needed");
        assertFalse(rogue.verifyPossession(ben.provePossession()));
        assertTrue(ben.publicKey().verifyPossession(ben.provePossession()));
    }

    @Test
    void onlyPointsOfTheSubgroupAreKeys() {
        assertNull(BlsPublicKey.read(Bytes.of(new P1().compress())));
        assertNull(BlsPublicKey.read(ada.publicKey().uncompressed()));
        // The point with x = 4 is on the curve, and outside the subgroup.
        byte[] outside = new byte[BlsPublicKey.BYTES];
        outside[0] = (byte) 0x80;
        outside[BlsPublicKey.BYTES - 1] = 4;
        assertTrue(new P1_Affine(outside).on_curve());
        assertNull(BlsPublicKey.read(Bytes.of(outside)));
    }

    @Test
    void bothEncodingsOfAKeyAreReadBack() {
        BlsPublicKey key = ada.publicKey();
        assertEquals(
                key.encode(),
                Objects.requireNonNull(BlsPublicKey.readTrusted(key.uncompressed()))
                        .encode());
        assertEquals(
                key.uncompressed(),
                Objects.requireNonNull(BlsPublicKey.read(key.encode())).uncompressed());
    }

    /** A change here would take every agent off its roll. */
    @Test
    void theKeyOfASeedNeverChanges() {
        assertEquals(
                "8ac8806b643682641b110c312689ae57d5f4483feb4466ff328f28fba369db06135d14091ae0f0b66a08166ed869348e",
                HexFormat.of().formatHex(ada.publicKey().encode().toArray()));
    }
}
