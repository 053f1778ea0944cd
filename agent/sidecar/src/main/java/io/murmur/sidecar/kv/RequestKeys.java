package io.murmur.sidecar.kv;

import io.murmur.protocol.roster.Member;
import io.murmur.protocol.roster.Status;
import io.murmur.protocol.state.OwnedName;
import io.murmur.protocol.state.Writer;
import io.murmur.sidecar.http.ApiException;
import io.murmur.sidecar.http.ApiRequest;
import io.murmur.sidecar.http.Documents;
import io.murmur.sidecar.http.Parameter;
import io.murmur.sidecar.http.Problem;
import io.murmur.sidecar.http.ProblemKind;
import io.murmur.sidecar.node.Node;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Finds the key that a request is about. It is what the path says, unless the request names the only writers of the key: then
 * the path has a name, and the key consists of both.
 */
public final class RequestKeys {
    private static final String SELF = "self";

    private final Node node;
    private final Identities identities;
    private final int keyBytesMax;

    public RequestKeys(Node node) {
        this.node = node;
        this.identities = new Identities(node);
        this.keyBytesMax = node.config().settings().limits().keyBytesMax();
    }

    /** Returns the key that a request reads. */
    public byte[] read(ApiRequest request) throws ApiException {
        return of(request.key(), request.text(Parameter.WRITERS));
    }

    private byte[] of(byte[] name, @Nullable String writers) throws ApiException {
        if (writers == null) {
            return name;
        }
        byte[] key = OwnedName.of(writers(writers), name).key();
        if (name.length == 0 || key.length > keyBytesMax) {
            int room = keyBytesMax - (key.length - name.length);
            throw new ApiException(Problem.of(
                    ProblemKind.KEY_SIZE,
                    room < 1
                            ? "limits.key leaves no room for a name beside so many writers"
                            : "beside these writers, names have 1 to " + room + " bytes"));
        }
        return key;
    }

    /** Returns the key that a request writes. Throws if it is for what the agent writes by itself. */
    byte[] written(ApiRequest request) throws ApiException {
        return written(request.key(), request.text(Parameter.WRITERS));
    }

    /** Returns the key of a name and its writers in the same way. */
    byte[] written(byte[] name, @Nullable String writers) throws ApiException {
        byte[] key = of(name, writers);
        OwnedName owned = OwnedName.read(key);
        if (owned != null && owned.isReserved()) {
            throw new ApiException(
                    Problem.of(ProblemKind.RESERVED, "choose a name that does not begin with " + OwnedName.RESERVED));
        }
        return key;
    }

    /** Returns how the keys begin that a request selects. */
    public KeyPrefixes prefixes(ApiRequest request) throws ApiException {
        List<String> texts = request.all(Parameter.PREFIX);
        String writers = request.text(Parameter.WRITERS);
        Set<Writer> owners = writers == null ? Set.of() : writers(writers);
        List<byte[]> prefixes = new ArrayList<>();
        for (String text : texts.isEmpty() && writers != null ? List.of("") : texts) {
            byte[] begins = text.getBytes(StandardCharsets.UTF_8);
            prefixes.add(writers == null ? begins : OwnedName.of(owners, begins).key());
        }
        return new KeyPrefixes(prefixes);
    }

    private Set<Writer> writers(String text) throws ApiException {
        String[] names = text.split(",", -1);
        if (names.length > OwnedName.WRITERS_MAX) {
            throw new ApiException(Problem.badRequest("a key has up to " + OwnedName.WRITERS_MAX + " writers"));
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
                                    + " does not answer, and has written nothing here; name its identity, as `murmur version` shows it there"));
        }
        return writer;
    }

    private long id(String name) throws ApiException {
        if (name.isEmpty()) {
            throw new ApiException(
                    Problem.badRequest("writers must be names or ids of agents with commas between, or self"));
        }
        List<Member> found = new ArrayList<>();
        node.view().roster().forEach(member -> {
            if (member.name().equals(name) && member.status() != Status.LEFT) {
                found.add(member);
            }
        });
        if (found.isEmpty()) {
            throw new ApiException(Problem.notFound("this agent knows no member that is called " + name
                    + "; name one of another group of the tree by its id"));
        }
        if (found.size() > 1) {
            List<String> ids =
                    found.stream().map(member -> Documents.hex(member.id())).toList();
            throw new ApiException(Problem.badRequest(
                    "several members are called " + name + "; say which one: " + String.join(", ", ids)));
        }
        return found.getFirst().id();
    }
}
