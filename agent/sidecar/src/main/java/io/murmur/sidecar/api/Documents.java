package io.murmur.sidecar.api;

import io.murmur.config.Tags;
import io.murmur.protocol.ending.KeyEnds;
import io.murmur.protocol.gossip.Convergence;
import io.murmur.protocol.roster.Member;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.Kind;
import io.murmur.protocol.state.OwnedName;
import io.murmur.protocol.state.Version;
import io.murmur.protocol.state.Writer;
import io.murmur.sidecar.health.Troubles.Report;
import io.murmur.sidecar.transport.Addresses;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The documents that the API answers. Each is a record, which the server writes as JSON and the command line reads again.
 * Their comments are the descriptions in {@code docs/openapi.yaml}.
 */
public final class Documents {
    /** Marks bytes that are shown in Base64. */
    private static final String BASE64 = "base64:";

    private Documents() {}

    /** Shows bytes as text, or in Base64 if they are not UTF-8. Two values never look the same. */
    public static String forPeople(byte[] value) {
        String text = text(value);
        return text == null ? BASE64 + base64(value) : unmistakable(text);
    }

    /** Shows a text in Base64 if it could be taken for Base64 otherwise. */
    private static String unmistakable(String text) {
        return text.startsWith(BASE64) ? BASE64 + base64(text.getBytes(StandardCharsets.UTF_8)) : text;
    }

    /**
     * An entry.
     *
     * @param key the key as text; absent if the key is not UTF-8
     * @param keyBase64 the key in Base64; present only if it is not UTF-8
     * @param kind {@code inline} for a short value, {@code reference} for a long one, {@code tombstone} for a deleted key
     * @param value the value as text; absent if it is long, deleted or not UTF-8
     * @param valueBase64 the value in Base64; present only if it is short and not UTF-8
     * @param reference the hash of a long value
     * @param referenceBytes the length of a long value
     * @param scope {@code swarm}, {@code group} or {@code agent}
     * @param version milliseconds since the Unix epoch, a dot, and a counter
     * @param writtenMillis when it was written, in milliseconds since the Unix epoch
     * @param owner the id of the agent that wrote it
     * @param contentHash the hash that the owner signed and a proof shows
     * @param writers the identities of the only agents that may write the key; absent if anybody may
     * @param name the name in a key with writers as text; absent if it is not UTF-8
     * @param nameBase64 the name in a key with writers in Base64; present only if it is not UTF-8
     * @param endsMillis when it ends by itself, in milliseconds since the Unix epoch; absent if no time is set
     * @param lifetime {@code owner} if it ends with the agent that wrote it; absent otherwise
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
            return of(entry, KeyEnds.NONE);
        }

        static EntryDocument of(Entry entry, KeyEnds ends) {
            String key = text(entry.keyBytes());
            boolean inline = entry.kind() == Kind.INLINE;
            boolean reference = entry.kind() == Kind.REFERENCE;
            String value = inline ? text(entry.value()) : null;
            OwnedName owned = OwnedName.read(entry.keyBytes());
            String name = owned == null ? null : text(owned.name());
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
                    ends.endMillis(entry) == 0 ? null : ends.endMillis(entry),
                    ends.isAsOwner(entry) ? "owner" : null);
        }

        /** Returns what is left of the entry after its end. */
        EntryDocument deleted() {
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

        /** Returns the key for people, or the name in a key with writers. */
        public String label() {
            if (writers != null) {
                return name != null ? unmistakable(name) : BASE64 + nameBase64;
            }
            return key != null ? unmistakable(key) : BASE64 + keyBase64;
        }

        /** Returns the value for people. */
        public String content() {
            if (value != null) {
                return unmistakable(value);
            }
            return valueBase64 != null ? BASE64 + valueBase64 : reference != null ? "-> " + reference : "";
        }
    }

    /**
     * A page of entries.
     *
     * @param entries in the order of their keys
     * @param next the parameter {@code after} for the next page; absent on the last page
     */
    public record EntriesDocument(
            List<EntryDocument> entries, @Nullable String next) {}

    /**
     * An agent of the swarm, as this agent knows it.
     *
     * @param id 16 hexadecimal digits
     * @param name chosen by its operator; two agents may have the same name
     * @param zone where the agent is, such as {@code eu-west/1a}; empty if it does not say
     * @param address for the datagrams of other agents
     * @param status {@code alive}, {@code suspect}, {@code dead} or {@code left}
     * @param incarnation grows when the agent restarts or refutes a suspicion
     * @param self whether it is the agent that answers
     * @param tags what else its operator says of it, by name; absent if there is nothing, and in watches
     */
    public record MemberDocument(
            String id,
            String name,
            String zone,
            String address,
            String status,
            long incarnation,
            boolean self,
            @Nullable Map<String, String> tags) {
        static MemberDocument of(Member member, long self) {
            return of(member, self, Tags.NONE);
        }

        static MemberDocument of(Member member, long self, Tags tags) {
            return new MemberDocument(
                    hex(member.id()),
                    member.name(),
                    member.zone().label(),
                    Addresses.text(member.address()),
                    lower(member.status()),
                    member.incarnation(),
                    member.id() == self,
                    tags.isEmpty() ? null : tags.values());
        }
    }

    /**
     * The agents that this one knows.
     *
     * @param members all of them, this one included
     * @param live how many are alive or suspect
     */
    public record MembersDocument(List<MemberDocument> members, int live) {}

    /**
     * Everything that a stranger needs to check what this agent holds under a key.
     *
     * @param verdict {@code present}; {@code deleted} if the entry is a tombstone; {@code absent} if there is no entry
     * @param keyBase64 the key in Base64
     * @param scope of the key
     * @param place in the trie: the hash of the key, with its first bit set unless the scope is {@code swarm}
     * @param under the root that the proof leads to: {@code state} or {@code swarm}
     * @param root to compare with a root from elsewhere; all agents that agree have the same swarm root
     * @param proof the encoded proof in Base64
     * @param proofBytes the length of the encoded proof
     * @param entry the encoded entry in Base64, with its owner's signature; absent if there is no entry
     * @param content the same entry, to read; absent if there is no entry
     * @param ended {@code true} if the entry has ended by itself, so that readers do not see it any more. It can be proved until
     *     it is deleted, some seconds later or when all members are there again; absent otherwise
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
        ProofDocument over() {
            return new ProofDocument(
                    verdict, keyBase64, scope, place, under, root, proof, proofBytes, entry, content, true);
        }
    }

    /**
     * How far the swarm agrees on an entry.
     *
     * @param share the estimated share of live agents that hold the entry, 0 to 1
     * @param samples the number of agents that the estimate rests on
     * @param ageMillis milliseconds since the entry was written
     */
    public record ConvergenceDocument(double share, int samples, long ageMillis) {
        static ConvergenceDocument of(Convergence.Estimate estimate) {
            return new ConvergenceDocument(estimate.share(), estimate.samples(), estimate.ageNanos() / 1_000_000);
        }
    }

    /**
     * How the agent is.
     *
     * @param live whether it has not left
     * @param ready whether it is a member of the swarm and can do what it is asked
     * @param lifecycle {@code new}, {@code joining}, {@code ready}, {@code silent}, {@code leaving} or {@code left}
     * @param members how many live agents it knows, itself included
     * @param entries how many entries it holds
     * @param root the hash of all that it shares with its group
     * @param swarmRoot the hash of all that the whole swarm shares
     * @param status {@code ok}, or {@code degraded} while there is any trouble
     * @param troubles all that is wrong with the agent now
     */
    public record HealthDocument(
            boolean live,
            boolean ready,
            String lifecycle,
            int members,
            int entries,
            String root,
            String swarmRoot,
            String status,
            List<TroubleDocument> troubles) {}

    /**
     * Something that is wrong with the agent.
     *
     * @param trouble {@code store}, {@code clock}, {@code identity}, {@code memory}, {@code key}, {@code seeds} or {@code
     *     address}
     * @param reason one sentence for operators
     */
    public record TroubleDocument(String trouble, String reason) {
        static TroubleDocument of(Report report) {
            return new TroubleDocument(lower(report.trouble()), report.reason());
        }
    }

    /**
     * The agent that answers, and its version.
     *
     * @param version of Murmur
     * @param agent its id: 16 hexadecimal digits
     * @param name chosen by its operator
     * @param address for the datagrams of other agents
     * @param incarnation grows when the agent restarts or refutes a suspicion
     * @param identity what keys with writers name it by: 32 hexadecimal digits, of which the first 16 are its id; earlier
     *     releases do not tell it
     */
    public record VersionDocument(
            String version,
            String agent,
            String name,
            String address,
            long incarnation,
            @Nullable String identity) {}

    /**
     * A change of an entry or of a member.
     *
     * @param change {@code put}, {@code delete} or {@code member}
     * @param entry the entry as it is now
     * @param member the member as it is now
     * @param delayMillis milliseconds from the writing of the entry to its arrival at this agent
     * @param ended {@code true} if the key was not deleted but has ended by itself; absent otherwise
     */
    public record ChangeDocument(
            String change,
            @Nullable EntryDocument entry,
            @Nullable MemberDocument member,
            @Nullable Long delayMillis,
            @Nullable Boolean ended) {}

    /**
     * Changes were missed.
     *
     * @param reason one sentence
     */
    public record ResetDocument(String reason) {}

    static String hex(long id) {
        return HexFormat.of().toHexDigits(id);
    }

    static String base64(byte[] bytes) {
        return Base64.getEncoder().encodeToString(bytes);
    }

    static String lower(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT);
    }

    static @Nullable String text(byte[] bytes) {
        try {
            return StandardCharsets.UTF_8
                    .newDecoder()
                    .decode(ByteBuffer.wrap(bytes))
                    .toString();
        } catch (CharacterCodingException e) {
            return null;
        }
    }
}
