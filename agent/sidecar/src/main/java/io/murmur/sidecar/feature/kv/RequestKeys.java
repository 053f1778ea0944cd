package io.murmur.sidecar.feature.kv;

import io.murmur.protocol.roster.Member;
import io.murmur.protocol.state.OwnedName;
import io.murmur.protocol.state.Writer;
import io.murmur.sidecar.api.gather.CoverageDocuments.CoverageDocument;
import io.murmur.sidecar.api.gather.Covered;
import io.murmur.sidecar.api.gather.MemberFinder;
import io.murmur.sidecar.api.http.ApiException;
import io.murmur.sidecar.api.http.ApiRequest;
import io.murmur.sidecar.api.http.Encodings;
import io.murmur.sidecar.api.http.Parameter;
import io.murmur.sidecar.api.http.Problem;
import io.murmur.sidecar.api.http.ProblemKind;
import io.murmur.sidecar.host.node.Node;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Derives the key of a request. It is the path parameter, unless the request specifies {@code writers}: then the key
 * combines the writers with the name in the path.
 */
public final class RequestKeys {
    private static final String SELF = "self";

    private final Node node;
    private final Identities identities;
    private final MemberFinder members;
    private final int keyBytesMax;

    public RequestKeys(Node node) {
        this.node = node;
        this.identities = new Identities(node);
        this.members = new MemberFinder(node);
        this.keyBytesMax = node.config().settings().limits().keyBytesMax();
    }

    /** Returns the key that a request reads. */
    public byte[] forRead(ApiRequest request) throws ApiException {
        return of(request.key(), request.text(Parameter.WRITERS));
    }

    private byte[] of(byte[] name, @Nullable String writers) throws ApiException {
        if (writers == null) {
            return name;
        }
        byte[] key = OwnedName.of(writers(writers), name).key();
        if (name.length == 0 || key.length > keyBytesMax) {
            int nameBytesMax = keyBytesMax - (key.length - name.length);
            throw new ApiException(
                    ProblemKind.KEY_SIZE,
                    nameBytesMax < 1
                            ? "with this many writers, limits.key leaves no space for a name"
                            : "with these writers, a name must have 1 to " + nameBytesMax + " bytes");
        }
        return key;
    }

    /** Returns the key that a request writes. Throws if the name is reserved for the agent's internal entries. */
    byte[] forWrite(ApiRequest request) throws ApiException {
        return forWrite(request.key(), request.text(Parameter.WRITERS));
    }

    /** Returns the key for a name and its writers. Throws if the name is reserved. */
    byte[] forWrite(byte[] name, @Nullable String writers) throws ApiException {
        byte[] key = of(name, writers);
        OwnedName owned = OwnedName.read(key);
        if (owned != null && owned.isReserved()) {
            throw new ApiException(
                    ProblemKind.RESERVED, "choose a name that does not begin with " + OwnedName.RESERVED);
        }
        if (Entries.hasOwnRoutes(key)) {
            throw new ApiException(
                    ProblemKind.RESERVED,
                    "this key belongs to a value that merges or to an aggregate; use their routes");
        }
        return key;
    }

    /** Returns the key prefixes that a request selects. */
    public KeyPrefixes prefixes(ApiRequest request) throws ApiException {
        List<String> texts = request.all(Parameter.PREFIX);
        String writers = request.text(Parameter.WRITERS);
        Set<Writer> owners = writers == null ? Set.of() : writers(writers);
        List<byte[]> prefixes = new ArrayList<>();
        for (String text : texts.isEmpty() && writers != null ? List.of("") : texts) {
            byte[] prefix = text.getBytes(StandardCharsets.UTF_8);
            prefixes.add(writers == null ? prefix : OwnedName.of(owners, prefix).key());
        }
        return new KeyPrefixes(prefixes);
    }

    private Set<Writer> writers(String text) throws ApiException {
        String[] names = text.split(",", -1);
        if (names.length > OwnedName.WRITERS_MAX) {
            throw ApiException.badRequest("a key can have up to " + OwnedName.WRITERS_MAX + " writers");
        }
        Set<Writer> writers = new TreeSet<>();
        for (String name : names) {
            writers.add(writer(name.strip()));
        }
        return writers;
    }

    private Writer writer(String name) throws ApiException {
        if (name.equals(SELF)) {
            return node.writer();
        }
        if (name.matches("\\p{XDigit}{32}")) {
            return Writer.parse(name);
        }
        boolean isId = name.matches("\\p{XDigit}{16}");
        Writer writer = identities.find(isId ? HexFormat.fromHexDigitsToLong(name) : id(name));
        if (writer == null) {
            throw new ApiException(
                    Problem.notFound(
                            name
                                    + " does not respond and has no entry here; use the identity that `murmur version` shows on that agent"));
        }
        return writer;
    }

    private long id(String name) throws ApiException {
        if (name.isEmpty()) {
            throw ApiException.badRequest("writers must be comma-separated names or ids of agents, or self");
        }
        Covered<List<Member>> named = members.byName(name);
        List<Member> found = named.answer();
        if (found.isEmpty()) {
            CoverageDocument coverage = named.coverage();
            throw new ApiException(Problem.notFound("this agent knows no member named " + name
                    + (coverage.partial() ? "; the search is partial: " + coverage.explanation() : "")));
        }
        if (found.size() > 1) {
            List<String> ids =
                    found.stream().map(member -> Encodings.hex(member.id())).toList();
            throw ApiException.badRequest(
                    "several members are named " + name + "; use one of these ids: " + String.join(", ", ids));
        }
        return found.getFirst().id();
    }
}
