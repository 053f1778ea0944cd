package io.murmur.sidecar.trust.security;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.Limits;
import io.murmur.protocol.state.Origin;
import io.murmur.protocol.state.OwnedKey;
import io.murmur.protocol.state.OwnedName;
import io.murmur.protocol.state.Scope;
import io.murmur.protocol.state.Writer;
import io.murmur.protocol.wire.Bytes;
import java.security.SecureRandom;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.constraints.Size;

class SealProperties {
    private final Hasher hasher = new Hasher();
    private final OwnerKey owner = OwnerKey.generate(new SecureRandom(), hasher);
    private final SealVerifier verifier = new SealVerifier(hasher, 100);

    @Property(tries = 50)
    void anOwnersSealVerifiesWithAndWithoutTheCache(@ForAll @Size(max = 100) byte[] value) {
        Entry entry = sealed(owner.id(), value);
        assertTrue(verifier.genuine(entry));
        assertTrue(verifier.genuine(entry));
    }

    @Property(tries = 50)
    void noChangedSealIsGenuineEvenAfterTheGenuineOne(@ForAll int position, @ForAll @IntRange(max = 7) int bit) {
        Entry entry = sealed(owner.id(), new byte[10]);
        assertTrue(verifier.genuine(entry));
        byte[] seal = entry.seal();
        seal[Math.floorMod(position, seal.length)] ^= (byte) (1 << bit);
        assertFalse(verifier.genuine(entry.sealed(seal)));
    }

    @Example
    void anAgentCannotSignForAnother() {
        OwnerKey other = OwnerKey.generate(new SecureRandom(), hasher);
        assertFalse(verifier.genuine(sealed(other.id(), new byte[10])));
    }

    /** A key pair with the same 64-bit id can be found, but not one with the same full identity. */
    @Example
    void anOwnedKeyRequiresTheFullIdentity() {
        Hash identity = OwnerKey.identityOf(owner.publicKey().toArray(), 0, hasher);
        Hash sameId = Hash.of(identity.prefix(), 1, 2, 3);
        byte[] name = {7};
        assertTrue(verifier.genuine(sealed(owner.id(), OwnedKey.of(identity, name), name)));
        assertFalse(verifier.genuine(sealed(owner.id(), OwnedKey.of(sameId, name), name)));
    }

    @Example
    void aListedWriterMustMatchBeyondItsId() {
        Writer self = owner.writer();
        Writer other = new Writer(1, 2);
        Writer sameId = new Writer(self.id(), ~self.rest());
        byte[] name = {7};
        byte[] listed = OwnedName.of(List.of(other, self), name).key();
        assertTrue(verifier.genuine(sealed(owner.id(), listed, name)));
        byte[] notListed = OwnedName.of(List.of(other, sameId), name).key();
        assertFalse(verifier.genuine(sealed(owner.id(), notListed, name)));
    }

    @Example
    void anUnsealedEntryIsNotGenuine() {
        assertFalse(verifier.genuine(sealed(owner.id(), new byte[10]).sealed(new byte[0])));
    }

    @Example
    void theSameSecretYieldsTheSameId() {
        assertEquals(owner.id(), OwnerKey.of(owner.secret(), hasher).id());
    }

    private List<Entry> batch(int count) {
        BatchSigner signer = new BatchSigner(owner);
        return IntStream.range(0, count)
                .mapToObj(i -> signer.sealed(
                        Entry.put(new Origin(1 + i, owner.id(), Scope.SWARM), new byte[] {1}, new byte[i], hasher)))
                .toList();
    }

    /** Returns the entry as a receiver decodes it. */
    private Entry transmitted(Entry entry) {
        byte[] bytes = entry.encode();
        return assertInstanceOf(
                        Entry.Decoding.Decoded.class, Entry.decode(bytes, 0, bytes.length, hasher, Limits.DEFAULT))
                .entry();
    }

    @Property(tries = 50)
    void oneSignatureSealsEachOfSeveralEntries(@ForAll @IntRange(min = 1, max = 40) int count) {
        List<Entry> received = batch(count).stream().map(this::transmitted).toList();
        received.forEach(entry -> assertTrue(verifier.genuine(entry)));
        long signatures = received.stream()
                .map(entry -> Bytes.copyOf(entry.seal(), 32, 64))
                .distinct()
                .count();
        assertEquals(Math.ceilDiv(count, 16), signatures);
    }

    @Property(tries = 200)
    void noChangedSharedSealIsGenuine(
            @ForAll @IntRange(min = 2, max = 16) int count, @ForAll int position, @ForAll @IntRange(max = 7) int bit) {
        List<Entry> received = batch(count).stream().map(this::transmitted).toList();
        assertTrue(verifier.genuine(received.getFirst()));
        byte[] seal = received.getFirst().seal();
        seal[Math.floorMod(position, seal.length)] ^= (byte) (1 << bit);
        assertFalse(verifier.genuine(received.getFirst().sealed(seal)));
        assertFalse(
                verifier.genuine(received.getFirst().sealed(received.getLast().seal())), "the seal of another entry");
    }

    @Example
    void aBatchCostsOneSignatureAndAboutOneHashForEachEntry() {
        List<Entry> received = batch(16).stream().map(this::transmitted).toList();
        long hashes = hasher.count();
        assertEquals(
                1,
                received.stream().map(verifier::expect).filter(Objects::nonNull).count());
        received.forEach(entry -> assertTrue(verifier.genuine(entry)));
        assertTrue(hasher.count() - hashes < 3 * 16, "without the caches, each entry costs five");
    }

    @Example
    void aForgeryWithTheSignatureOfABatchNeitherPassesNorSpoilsTheBatch() {
        List<Entry> received = batch(2).stream().map(this::transmitted).toList();
        Entry forged =
                sealed(owner.id(), new byte[9]).sealed(received.getFirst().seal());
        assertFalse(Objects.requireNonNull(verifier.expect(forged)).isValid());
        assertFalse(verifier.genuine(forged));
        assertTrue(verifier.genuine(received.getFirst()));
        assertFalse(verifier.genuine(forged));
    }

    @Example
    void aSealNeverChangesOnceItIsRead() {
        BatchSigner signer = new BatchSigner(owner);
        Entry first = signer.sealed(Entry.tombstone(new Origin(1, owner.id(), Scope.SWARM), new byte[] {1}, hasher));
        byte[] seal = first.seal();
        Entry second = signer.sealed(Entry.tombstone(new Origin(2, owner.id(), Scope.SWARM), new byte[] {1}, hasher));
        assertEquals(96, second.seal().length, "a lone entry has the seal that every release reads");
        assertArrayEquals(seal, first.seal());
    }

    private Entry sealed(long id, byte[] value) {
        return sealed(id, new byte[] {1}, value);
    }

    private Entry sealed(long id, byte[] key, byte[] value) {
        Entry entry = Entry.put(new Origin(1, id, Scope.SWARM), key, value, hasher);
        return entry.sealed(owner.seal(entry.contentHash()));
    }
}
