package io.murmur.hierarchical.query.facts;

import java.util.HashMap;
import java.util.HexFormat;
import java.util.Map;
import java.util.StringJoiner;

/** Parses the JSON of {@link EntryFields}; a kernel has no JSON library. Throws {@link IllegalArgumentException}. */
final class FieldParser {
    private static final String ESCAPES = "\"\\/bfnrt";
    private static final String ESCAPED = "\"\\/\b\f\n\r\t";

    private final String json;
    private final Map<String, String> tags = new HashMap<>();
    private int at;

    FieldParser(String json) {
        this.json = json;
    }

    EntryFields fields() {
        Map<String, String> values = new HashMap<>();
        object(values, true);
        return new EntryFields(values, tags);
    }

    private void object(Map<String, String> scalars, boolean outermost) {
        expect('{');
        if (accept('}')) {
            return;
        }
        do {
            String name = string();
            expect(':');
            switch (peek()) {
                case '"' -> scalars.put(name, string());
                case '{' -> {
                    if (outermost && name.equals(EntryFields.TAGS)) {
                        object(tags, false);
                    } else {
                        skipStructure();
                    }
                }
                case '[' -> {
                    if (outermost) {
                        skipStructure();
                    } else {
                        list(name);
                    }
                }
                default -> scalars.put(name, literal());
            }
        } while (accept(','));
        expect('}');
    }

    /** Reads a tag that is an array of strings, and skips any other array. */
    private void list(String name) {
        int start = at++;
        StringJoiner items = new StringJoiner(",");
        for (boolean more = true; more && peek() == '"'; more = accept(',')) {
            items.add(string());
        }
        if (accept(']')) {
            tags.put(name, items.toString());
        } else {
            at = start;
            skipStructure();
        }
    }

    /** Counts brackets rather than recursing, so that deep nesting cannot overflow the stack. */
    private void skipStructure() {
        int depth = 0;
        do {
            if (peek() == '"') {
                var _ = string();
            } else {
                depth += switch (next()) {
                    case '{', '[' -> 1;
                    case '}', ']' -> -1;
                    default -> 0;
                };
            }
        } while (depth > 0);
    }

    private String string() {
        expect('"');
        StringBuilder text = new StringBuilder();
        for (char next = next(); next != '"'; next = next()) {
            text.append(next == '\\' ? escape() : next);
        }
        return text.toString();
    }

    private char escape() {
        char kind = next();
        if (kind == 'u') {
            return (char) HexFormat.fromHexDigits(new String(new char[] {next(), next(), next(), next()}));
        }
        require(ESCAPES.indexOf(kind) >= 0);
        return ESCAPED.charAt(ESCAPES.indexOf(kind));
    }

    private String literal() {
        int start = at;
        while (at < json.length() && ",} \t\r\n".indexOf(json.charAt(at)) < 0) {
            at++;
        }
        require(at > start);
        return json.substring(start, at);
    }

    private void expect(char token) {
        require(accept(token));
    }

    private boolean accept(char token) {
        boolean found = peek() == token;
        at += found ? 1 : 0;
        return found;
    }

    /** Skips white space, and returns the next character without consuming it. */
    private char peek() {
        char next = next();
        while (Character.isWhitespace(next)) {
            next = next();
        }
        at--;
        return next;
    }

    private char next() {
        require(at < json.length());
        return json.charAt(at++);
    }

    private void require(boolean condition) {
        if (!condition) {
            throw new IllegalArgumentException("malformed JSON at character " + at);
        }
    }
}
