package io.murmur.sidecar.feature.kv;

import io.murmur.protocol.agent.EntryDraft;
import io.murmur.protocol.expiry.Lifetime;
import io.murmur.protocol.state.Limits;
import io.murmur.protocol.state.Scope;
import io.murmur.protocol.state.Version;
import io.murmur.protocol.wire.Bytes;
import io.murmur.sidecar.api.http.ApiException;
import io.murmur.sidecar.api.http.Encodings;
import io.murmur.sidecar.api.http.Json;
import io.murmur.sidecar.api.http.Parameter;
import io.murmur.sidecar.api.http.ProblemKind;
import io.murmur.sidecar.feature.kv.BatchDocuments.ChangesDocument;
import io.murmur.sidecar.feature.kv.BatchDocuments.WantedChange;
import io.murmur.sidecar.host.node.Node;
import io.murmur.sidecar.host.write.Condition;
import io.murmur.sidecar.host.write.GuardedDraft;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Parses and validates the changes of a batch. */
final class ChangeReader {
    static final int CHANGES_MAX = 128;
    /** The maximum request size. A batch is applied in a single turn of the agent's event loop. */
    static final int BYTES_MAX = 1 << 20;

    private final RequestKeys keys;
    private final Limits limits;

    ChangeReader(Node node, RequestKeys keys) {
        this.keys = keys;
        this.limits = node.config().settings().limits();
    }

    private record ScopedKey(Bytes key, Scope scope) {}

    List<GuardedDraft> read(byte[] body) throws ApiException {
        if (body.length > BYTES_MAX) {
            throw new ApiException(ProblemKind.BODY_SIZE, "the limit for a batch is " + BYTES_MAX + " bytes");
        }
        List<WantedChange> changes = parse(body);
        if (changes.isEmpty() || changes.size() > CHANGES_MAX) {
            throw ApiException.badRequest("changes must have 1 to " + CHANGES_MAX + " items");
        }
        List<GuardedDraft> drafts = new ArrayList<>(changes.size());
        Set<ScopedKey> seen = new HashSet<>();
        for (int i = 0; i < changes.size(); i++) {
            try {
                GuardedDraft draft = draft(changes.get(i));
                if (!seen.add(new ScopedKey(draft.draft().key(), draft.draft().scope()))) {
                    throw ApiException.badRequest("duplicate key");
                }
                drafts.add(draft);
            } catch (ApiException e) {
                throw new ApiException(e.problem().forChange(i));
            }
        }
        return drafts;
    }

    @SuppressWarnings("ConstantValue") // Jackson may leave a required field null
    private static List<WantedChange> parse(byte[] body) throws ApiException {
        try {
            ChangesDocument document = Json.readStrictly(body, ChangesDocument.class);
            if (document.changes() != null && document.changes().stream().noneMatch(Objects::isNull)) {
                return document.changes();
            }
        } catch (IllegalArgumentException e) {
            throw ApiException.badRequest("invalid batch: " + e.getMessage());
        }
        throw ApiException.badRequest("the body must be {\"changes\": [...]}");
    }

    private GuardedDraft draft(WantedChange change) throws ApiException {
        byte[] name = bytes("key", change.key(), change.keyBase64());
        if (name == null) {
            throw ApiException.badRequest("key is required");
        }
        Bytes key = Bytes.of(keys.forWrite(name, change.writers()));
        Scope scope = scope(change.scope());
        byte[] value = bytes("value", change.value(), change.valueBase64());
        boolean deletes = Boolean.TRUE.equals(change.delete());
        if (deletes == (value != null)) {
            throw ApiException.badRequest("either a value or \"delete\": true is required");
        }
        Lifetime lifetime = lifetime(change, scope);
        if (deletes && lifetime.expires()) {
            throw ApiException.badRequest("a deletion cannot have a ttl or lifetime");
        }
        EntryDraft.Content content =
                deletes ? new EntryDraft.Deletion() : new EntryDraft.Value(Bytes.of(Objects.requireNonNull(value)));
        return new GuardedDraft(new EntryDraft(key, content, scope, lifetime), condition(change, deletes));
    }

    private byte @Nullable [] bytes(String field, @Nullable String text, @Nullable String base64) throws ApiException {
        if (text != null && base64 != null) {
            throw ApiException.badRequest(field + " and " + field + "Base64 are mutually exclusive");
        }
        try {
            byte[] bytes = text != null
                    ? text.getBytes(StandardCharsets.UTF_8)
                    : base64 == null ? null : Base64.getDecoder().decode(base64);
            if (bytes != null && field.equals("value") && bytes.length > limits.valueBytesMax()) {
                throw new ApiException(
                        ProblemKind.VALUE_SIZE,
                        "the limit in a batch is " + limits.valueBytesMax() + " bytes; write larger values separately");
            }
            return bytes;
        } catch (IllegalArgumentException e) {
            throw ApiException.badRequest(field + "Base64 is not valid Base64");
        }
    }

    private static Scope scope(@Nullable String text) throws ApiException {
        if (text == null) {
            return Scope.SWARM;
        }
        for (Scope scope : Scope.values()) {
            if (Encodings.lower(scope).equals(text)) {
                return scope;
            }
        }
        throw Parameter.SCOPE.invalid();
    }

    private Lifetime lifetime(WantedChange change, Scope scope) throws ApiException {
        String lifetime = change.lifetime() == null ? "unlimited" : change.lifetime();
        if (Parameter.LIFETIME.values() instanceof Parameter.Choice(List<String> options)
                && !options.contains(lifetime)) {
            throw Parameter.LIFETIME.invalid();
        }
        return Lifetimes.of(change.ttl(), lifetime, scope);
    }

    /** A deletion requires the entry to exist, as it does for a single key. */
    private static Condition condition(WantedChange change, boolean deletes) throws ApiException {
        String version = change.ifMatch();
        if (Boolean.TRUE.equals(change.ifAbsent())) {
            if (deletes || version != null) {
                throw ApiException.badRequest("ifAbsent cannot be combined with delete or ifMatch");
            }
            return current -> current == null;
        }
        if (version == null) {
            return deletes ? Condition.PRESENT : Condition.NONE;
        }
        return current -> current != null && Version.text(current.version()).equals(version);
    }
}
