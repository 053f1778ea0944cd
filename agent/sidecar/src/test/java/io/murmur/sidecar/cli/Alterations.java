package io.murmur.sidecar.cli;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonPointer;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.murmur.sidecar.trust.authority.SignedFiles;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** Alters each field of a JSON document, or each byte of an armoured or binary file, in several ways. */
final class Alterations {
    static final String FORGED_LINE = "verified: forged";

    private static final ObjectMapper JSON = new ObjectMapper();
    private static final Pattern BLOCK = Pattern.compile("-----BEGIN MURMUR ([A-Z ]+)-----([^-]+)-----END .*\n");

    /** A tree cannot repeat a field, so the second name has this prefix until the tree is written. */
    private static final String REPEATED = "repeated:";

    /** Fields that some documents may have, and one that none has. */
    private static final List<String> ADDED = List.of("valueBase64", "next", "write", "ended", "endsMillis", "Value");

    /** {@code name} is a verb and a place, such as {@code remove /content/key}. */
    record Alteration(String name, Supplier<byte[]> result) {}

    private final List<Alteration> all = new ArrayList<>();
    private final Random random;

    private Alterations(Random random) {
        this.random = random;
    }

    /** Returns all alterations in random order. Another call draws other values. */
    static List<Alteration> of(byte[] genuine, Random random) throws IOException {
        Alterations found = new Alterations(random);
        String text = new String(genuine, UTF_8);
        if (text.startsWith("{")) {
            found.visit(JSON.readTree(text), JsonPointer.empty());
        } else if (BLOCK.matcher(text).find()) {
            BLOCK.matcher(text).results().forEach(block -> found.block(text, block));
        } else {
            found.bytes("the file", genuine, bytes -> bytes);
        }
        Collections.shuffle(found.all, random);
        return found.all;
    }

    /** Repairs the checksum, as a forger would. */
    private void block(String text, MatchResult block) {
        byte[] content = Base64.getMimeDecoder().decode(block.group(2));
        bytes(
                block.group(1),
                Arrays.copyOf(content, content.length - Integer.BYTES),
                bytes -> text.replace(block.group(), SignedFiles.armour(block.group(1), bytes))
                        .getBytes(UTF_8));
    }

    private void bytes(String name, byte[] bytes, UnaryOperator<byte[]> wrap) {
        for (int i = 0; i < bytes.length; i++) {
            int at = i;
            String place = " byte " + at + " of " + name;
            byte changed = (byte) (bytes[at] ^ (1 << random.nextInt(8)));
            all.add(new Alteration("change" + place, () -> wrap.apply(replace(bytes, at, changed))));
            all.add(
                    random.nextBoolean()
                            ? new Alteration("remove" + place, () -> wrap.apply(replace(bytes, at)))
                            : new Alteration(
                                    "duplicate" + place, () -> wrap.apply(replace(bytes, at, bytes[at], bytes[at]))));
        }
    }

    private static byte[] replace(byte[] bytes, int at, byte... with) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        out.write(bytes, 0, at);
        out.writeBytes(with);
        out.write(bytes, at + 1, bytes.length - at - 1);
        return out.toByteArray();
    }

    private void visit(JsonNode root, JsonPointer at) {
        if (root.at(at) instanceof ObjectNode object) {
            object.properties().forEach(field -> field(root, at, field.getKey()));
            ADDED.stream()
                    .filter(name -> !object.has(name))
                    .forEach(name -> edit(
                            "add",
                            root,
                            at.appendProperty(name),
                            copy -> copy.withObject(at).put(name, 1234)));
        } else if (root.at(at) instanceof ArrayNode array) {
            for (int i = 0; i < array.size(); i++) {
                item(root, at, i);
            }
        }
    }

    private void field(JsonNode root, JsonPointer parent, String name) {
        JsonPointer at = parent.appendProperty(name);
        JsonNode value = root.at(at);
        edit("change", root, at, copy -> copy.withObject(parent).set(name, changed(value)));
        edit("retype", root, at, copy -> copy.withObject(parent).set(name, retyped(value)));
        edit("remove", root, at, copy -> copy.withObject(parent).remove(name));
        edit("duplicate", root, at, copy -> {
            // Parsers differ in which of the two they take.
            boolean trueFirst = random.nextBoolean();
            copy.withObject(parent).set(trueFirst ? name : REPEATED + name, value);
            copy.withObject(parent).set(trueFirst ? REPEATED + name : name, changed(value));
        });
        visit(root, at);
    }

    private void item(JsonNode root, JsonPointer parent, int index) {
        JsonPointer at = parent.appendIndex(index);
        JsonNode value = root.at(at);
        edit("change", root, at, copy -> copy.withArray(parent).set(index, changed(value)));
        edit("retype", root, at, copy -> copy.withArray(parent).set(index, retyped(value)));
        edit("clear", root, at, copy -> copy.withArray(parent).setNull(index));
        edit("remove", root, at, copy -> copy.withArray(parent).remove(index));
        edit("duplicate", root, at, copy -> copy.withArray(parent).insert(index, value));
        edit("move", root, at, copy -> copy.withArray(parent).add(value).remove(index));
        visit(root, at);
    }

    private void edit(String verb, JsonNode root, JsonPointer at, Consumer<JsonNode> edit) {
        all.add(new Alteration(verb + " " + at, () -> {
            JsonNode copy = root.deepCopy();
            edit.accept(copy);
            return copy.toString().replace(REPEATED, "").getBytes(UTF_8);
        }));
    }

    private JsonNode changed(JsonNode value) {
        return switch (value.getNodeType()) {
            case BOOLEAN -> oneOf(!value.asBoolean());
            case NUMBER -> oneOf(value.asLong() + 1, value.asLong() + 999_999, -1 - value.asLong());
            case STRING -> oneOf(changed(value.asText()), changed(value.asText()), value.asText() + "\n" + FORGED_LINE);
            case ARRAY -> JSON.createArrayNode();
            default -> JSON.createObjectNode();
        };
    }

    /** Keeps hexadecimal and Base64 well formed. */
    private String changed(String text) {
        char[] letters = (text.isEmpty() ? " " : text).toCharArray();
        int at = random.nextInt(letters.length);
        letters[at] = letters[at] == '1' ? '2' : '1';
        return new String(letters);
    }

    private JsonNode retyped(JsonNode value) {
        return oneOf(JSON.nullNode(), value.toString(), List.of(value), Map.of(), true, 0, 0.5, 1e300, "");
    }

    private JsonNode oneOf(Object... values) {
        return JSON.valueToTree(values[random.nextInt(values.length)]);
    }
}
