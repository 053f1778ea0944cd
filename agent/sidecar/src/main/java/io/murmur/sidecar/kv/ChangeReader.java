package io.murmur.sidecar.kv;

import io.murmur.protocol.agent.EntryDraft;
import io.murmur.protocol.ending.Lifetime;
import io.murmur.protocol.state.Limits;
import io.murmur.protocol.state.Scope;
import io.murmur.protocol.state.Version;
import io.murmur.protocol.wire.Bytes;
import io.murmur.sidecar.http.ApiException;
import io.murmur.sidecar.http.Json;
import io.murmur.sidecar.http.Parameter;
import io.murmur.sidecar.http.Problem;
import io.murmur.sidecar.http.ProblemKind;
import io.murmur.sidecar.kv.BatchDocuments.ChangesDocument;
import io.murmur.sidecar.kv.BatchDocuments.WantedChange;
import io.murmur.sidecar.node.Condition;
import io.murmur.sidecar.node.GuardedDraft;
import io.murmur.sidecar.node.Node;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Reads the changes of one request, and refuses what cannot be made together. */
final class ChangeReader {
    /** The most changes of one request. */
    static final int CHANGES_MAX = 128;
    /** The longest request, in bytes. All its changes are made in one turn of the agent. */
    static final int BYTES_MAX = 1 << 20;

    private final Node node;
    private final RequestKeys keys;
    private final Limits limits;

    ChangeReader(Node node, RequestKeys keys) {
        this.node = node;
        this.keys = keys;
        this.limits = node.config().settings().limits();
    }

    private record Named(Bytes key, Scope scope) {}

    List<GuardedDraft> read(byte[] body) throws ApiException {
        if (body.length > BYTES_MAX) {
            throw new ApiException(
                    Problem.of(ProblemKind.BODY_SIZE, "several changes have up to " + BYTES_MAX + " bytes"));
        }
        List<WantedChange> wanted = parse(body);
        if (wanted.isEmpty() || wanted.size() > CHANGES_MAX) {
            throw new ApiException(Problem.badRequest("changes must have 1 to " + CHANGES_MAX + " items"));
        }
        List<GuardedDraft> drafts = new ArrayList<>(wanted.size());
        Set<Named> seen = new HashSet<>();
        for (int i = 0; i < wanted.size(); i++) {
            try {
                GuardedDraft draft = draft(wanted.get(i));
                if (!seen.add(new Named(draft.draft().key(), draft.draft().scope()))) {
                    throw new ApiException(Problem.badRequest("an earlier change is of the same key"));
                }
                drafts.add(draft);
            } catch (ApiException e) {
                throw new ApiException(e.problem().of(i));
            }
        }
        return drafts;
    }

    @SuppressWarnings("ConstantValue") // JSON may leave out what a document needs
    private static List<WantedChange> parse(byte[] body) throws ApiException {
        try {
            ChangesDocument document = Json.readStrictly(body, ChangesDocument.class);
            if (document.changes() != null && document.changes().stream().noneMatch(Objects::isNull)) {
                return document.changes();
            }
        } catch (IllegalArgumentException e) {
            throw new ApiException(Problem.badRequest("not a document of changes: " + e.getMessage()));
        }
        throw new ApiException(Problem.badRequest("the body must be {\"changes\": [...]}"));
    }

    private GuardedDraft draft(WantedChange change) throws ApiException {
        byte[] name = bytes("key", change.key(), change.keyBase64());
        if (name == null) {
            throw new ApiException(Problem.badRequest("it needs a key"));
        }
        Bytes key = Bytes.of(keys.written(name, change.writers()));
        Scope scope = scope(change.scope());
        byte[] value = bytes("value", change.value(), change.valueBase64());
        boolean deletes = Boolean.TRUE.equals(change.delete());
        if (deletes == (value != null)) {
            throw new ApiException(Problem.badRequest("it needs either a value or \"delete\": true"));
        }
        Lifetime lifetime = lifetime(change, scope);
        if (deletes && lifetime.ends()) {
            throw new ApiException(Problem.badRequest("a deletion takes neither ttl nor lifetime"));
        }
        EntryDraft.Content content =
                deletes ? new EntryDraft.Deletion() : new EntryDraft.Value(Bytes.of(Objects.requireNonNull(value)));
        return new GuardedDraft(new EntryDraft(key, content, scope, lifetime), condition(change, deletes));
    }

    private byte @Nullable [] bytes(String field, @Nullable String text, @Nullable String base64) throws ApiException {
        if (text != null && base64 != null) {
            throw new ApiException(Problem.badRequest("it has both " + field + " and " + field + "Base64"));
        }
        try {
            byte[] bytes = text != null
                    ? text.getBytes(StandardCharsets.UTF_8)
                    : base64 == null ? null : Base64.getDecoder().decode(base64);
            if (bytes != null && field.equals("value") && bytes.length > limits.valueBytesMax()) {
                throw new ApiException(Problem.of(
                        ProblemKind.VALUE_SIZE,
                        "among several changes, up to " + limits.valueBytesMax()
                                + " bytes; write longer values alone"));
            }
            return bytes;
        } catch (IllegalArgumentException e) {
            throw new ApiException(Problem.badRequest(field + "Base64 is not Base64"));
        }
    }

    private static Scope scope(@Nullable String text) throws ApiException {
        if (text == null) {
            return Scope.SWARM;
        }
        for (Scope scope : Scope.values()) {
            if (scope.name().toLowerCase(Locale.ROOT).equals(text)) {
                return scope;
            }
        }
        throw Parameter.SCOPE.refused();
    }

    private Lifetime lifetime(WantedChange change, Scope scope) throws ApiException {
        String lifetime = change.lifetime() == null ? "unlimited" : change.lifetime();
        if (Parameter.LIFETIME.values() instanceof Parameter.Choice(List<String> words) && !words.contains(lifetime)) {
            throw Parameter.LIFETIME.refused();
        }
        return Lifetimes.of(change.ttl(), lifetime, scope, node);
    }

    /** What is deleted must be there, as with a request for one key. */
    private static Condition condition(WantedChange change, boolean deletes) throws ApiException {
        String version = change.ifMatch();
        if (Boolean.TRUE.equals(change.ifAbsent())) {
            if (deletes || version != null) {
                throw new ApiException(Problem.badRequest("ifAbsent is only for a value, and without ifMatch"));
            }
            return held -> held == null;
        }
        if (version == null) {
            return deletes ? held -> held != null : Condition.NONE;
        }
        return held -> held != null && Version.text(held.version()).equals(version);
    }
}
