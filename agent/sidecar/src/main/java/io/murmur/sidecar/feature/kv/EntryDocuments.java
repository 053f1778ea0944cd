package io.murmur.sidecar.feature.kv;

import static io.murmur.sidecar.api.http.Encodings.BASE64;
import static io.murmur.sidecar.api.http.Encodings.base64;
import static io.murmur.sidecar.api.http.Encodings.displayText;
import static io.murmur.sidecar.api.http.Encodings.hex;
import static io.murmur.sidecar.api.http.Encodings.lower;
import static io.murmur.sidecar.api.http.Encodings.utf8OrNull;

import io.murmur.protocol.expiry.ExpiryIndex;
import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.merkle.Proof;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.Kind;
import io.murmur.protocol.state.OwnedName;
import io.murmur.protocol.state.Scope;
import io.murmur.protocol.state.Version;
import io.murmur.protocol.state.Writer;
import io.murmur.sidecar.api.gather.CoverageDocuments.CoverageDocument;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The JSON documents of entries and proofs. */
public final class EntryDocuments {
    private EntryDocuments() {}

    /**
     * An entry.
     *
     * @param key the key as text; absent if it is not UTF-8
     * @param keyBase64 the key in Base64; present only if it is not UTF-8
     * @param kind {@code inline} for a small value, {@code reference} for a large one, {@code tombstone} for a deleted
     *     key
     * @param value the value as text; absent if it is large, deleted or not UTF-8
     * @param valueBase64 the value in Base64; present only if it is inline and not UTF-8
     * @param reference the hash of a large value
     * @param referenceBytes the length of a large value
     * @param scope {@code swarm}, {@code group} or {@code agent}
     * @param version milliseconds since the Unix epoch, a dot, and a counter
     * @param writtenMillis the time of the write, in milliseconds since the Unix epoch
     * @param owner the id of the agent that wrote it
     * @param contentHash the hash that the owner signed and that a proof covers
     * @param writers the identities of the only agents that may write the key; absent if any agent may
     * @param name the name part of a key with writers, as text; absent if it is not UTF-8
     * @param nameBase64 the name part of a key with writers, in Base64; present only if it is not UTF-8
     * @param endsMillis the expiry time, in milliseconds since the Unix epoch; absent if it has no TTL
     * @param lifetime {@code owner} if it is ephemeral, and so expires when its writer dies or leaves; absent otherwise
     */
    public record EntryDocument(
            @Nullable String key,
            @Nullable String keyBase64,
            String kind,
            @Nullable String value,
            @Nullable String valueBase64,
            @Nullable String reference,
            @Nullable Long referenceBytes,
            String scope,
            String version,
            long writtenMillis,
            String owner,
            String contentHash,
            @Nullable List<String> writers,
            @Nullable String name,
            @Nullable String nameBase64,
            @Nullable Long endsMillis,
            @Nullable String lifetime) {
        static EntryDocument of(Entry entry) {
            return of(entry, ExpiryIndex.NONE);
        }

        public static EntryDocument of(Entry entry, ExpiryIndex ends) {
            String key = utf8OrNull(entry.keyBytes());
            boolean inline = entry.kind() == Kind.INLINE;
            boolean reference = entry.kind() == Kind.REFERENCE;
            String value = inline ? utf8OrNull(entry.value()) : null;
            OwnedName owned = OwnedName.read(entry.keyBytes());
            String name = owned == null ? null : utf8OrNull(owned.name());
            return new EntryDocument(
                    key,
                    key == null ? base64(entry.keyBytes()) : null,
                    lower(entry.kind()),
                    value,
                    inline && value == null ? base64(entry.value()) : null,
                    reference ? entry.reference().hex() : null,
                    reference ? entry.referenceBytes() : null,
                    lower(entry.scope()),
                    Version.text(entry.version()),
                    Version.millis(entry.version()),
                    hex(entry.owner()),
                    entry.contentHash().hex(),
                    owned == null
                            ? null
                            : owned.writers().stream().map(Writer::hex).toList(),
                    name,
                    owned != null && name == null ? base64(owned.name()) : null,
                    ends.expiryMillis(entry) == 0 ? null : ends.expiryMillis(entry),
                    ends.expiresWithOwner(entry) ? "owner" : null);
        }

        /** Returns this entry as a tombstone, which is how a watch reports its expiry. */
        public EntryDocument deleted() {
            return new EntryDocument(
                    key,
                    keyBase64,
                    lower(Kind.TOMBSTONE),
                    null,
                    null,
                    null,
                    null,
                    scope,
                    version,
                    writtenMillis,
                    owner,
                    contentHash,
                    writers,
                    name,
                    nameBase64,
                    null,
                    null);
        }

        /** Returns the key for display, or only the name if the key has writers. */
        public String label() {
            if (writers != null) {
                return name != null ? displayText(name) : BASE64 + nameBase64;
            }
            return key != null ? displayText(key) : BASE64 + keyBase64;
        }

        /** Returns the value for display. */
        public String content() {
            if (value != null) {
                return displayText(value);
            }
            return valueBase64 != null ? BASE64 + valueBase64 : reference != null ? "-> " + reference : "";
        }
    }

    /**
     * A page of entries.
     *
     * @param entries in key order
     * @param next the {@code after} parameter for the next page; absent on the last page
     */
    public record EntriesDocument(
            List<EntryDocument> entries, @Nullable String next) {}

    /**
     * Everything that a third party needs to verify what this agent stores under a key.
     *
     * @param verdict {@code present}; {@code deleted} if the entry is a tombstone; {@code absent} if there is no entry
     * @param keyBase64 the key in Base64
     * @param scope the scope of the key
     * @param place the position in the trie: the hash of the key, with its first bit set unless the scope is
     *     {@code swarm}
     * @param under the root that the proof leads to: {@code state} or {@code swarm}
     * @param root the root hash, to compare with one from another source; converged agents have the same swarm root
     * @param proof the encoded proof in Base64
     * @param proofBytes the length of the encoded proof
     * @param entry the encoded entry in Base64, with its owner's signature; absent if there is no entry
     * @param content the same entry, decoded; absent if there is no entry
     * @param ended {@code true} if the entry has expired and is hidden from readers; absent otherwise. It can be proved
     *     until it is deleted, some seconds later or once all members are back. No root covers this field
     */
    public record ProofDocument(
            String verdict,
            String keyBase64,
            String scope,
            String place,
            String under,
            String root,
            String proof,
            int proofBytes,
            @Nullable String entry,
            @Nullable EntryDocument content,
            @Nullable Boolean ended) {
        static ProofDocument of(byte[] key, Scope scope, Hash root, Proof proof, @Nullable Entry entry) {
            byte[] path = proof.encode();
            return new ProofDocument(
                    verdictOf(entry),
                    base64(key),
                    lower(scope),
                    scope.position(key, new Hasher()).hex(),
                    proof.inSwarm() ? "swarm" : "state",
                    root.hex(),
                    base64(path),
                    path.length,
                    entry == null ? null : base64(entry.encode()),
                    entry == null ? null : EntryDocument.of(entry),
                    null);
        }

        public static String verdictOf(@Nullable Entry entry) {
            return entry == null ? "absent" : entry.isTombstone() ? "deleted" : "present";
        }

        public ProofDocument with(String otherVerdict, @Nullable Boolean expired) {
            return new ProofDocument(
                    otherVerdict, keyBase64, scope, place, under, root, proof, proofBytes, entry, content, expired);
        }
    }

    /**
     * How far an entry has spread.
     *
     * @param share the estimated share of live agents that have the entry, with its value, 0 to 1
     * @param samples the number of agents sampled
     * @param ageMillis milliseconds since the entry was written
     * @param coverage whom the share is of: the swarm, or only this agent's group
     * @param onDemand true if the value is above `gossip.contentMax`, so that few agents store it
     */
    public record ConvergenceDocument(
            double share,
            int samples,
            long ageMillis,
            @Nullable CoverageDocument coverage,
            @Nullable Boolean onDemand) {}
}
