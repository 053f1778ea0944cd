package io.murmur.sidecar.feature.kv;

import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.Version;
import io.murmur.sidecar.api.AgentCalls;
import io.murmur.sidecar.api.http.ApiException;
import io.murmur.sidecar.api.http.ApiRequest;
import io.murmur.sidecar.host.write.Condition;
import io.netty.handler.codec.http.HttpHeaderNames;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The {@code If-Match} and {@code If-None-Match} conditions of a request (RFC 9110, section 13). An entry's entity tag
 * is its version.
 *
 * @param match the entry must have one of these tags; null if the header is absent
 * @param noneMatch the entry must have none of these tags; null if the header is absent
 */
record Preconditions(@Nullable Tags match, @Nullable Tags noneMatch) implements Condition {
    /** One entity tag. The groups are the weak marker, the quoted text and the separator. */
    private static final Pattern TAG = Pattern.compile("\\s*(W/)?\"([\\x21\\x23-\\x7E\\x80-\\xFF]*)\"\\s*(,\\s*|$)");

    /**
     * A list of entity tags.
     *
     * @param any whether the header is {@code *}
     */
    record Tags(boolean any, List<Tag> tags) {
        boolean include(@Nullable Entry entry, boolean weakly) {
            String own = entry == null ? null : Version.text(entry.version());
            return own != null
                    && (any || tags.contains(new Tag(false, own)) || (weakly && tags.contains(new Tag(true, own))));
        }
    }

    /** An entity tag without its quotes. */
    record Tag(boolean weak, String text) {}

    static Preconditions of(ApiRequest request) throws ApiException {
        return new Preconditions(
                tags("If-Match", request.header(HttpHeaderNames.IF_MATCH)),
                tags("If-None-Match", request.header(HttpHeaderNames.IF_NONE_MATCH)));
    }

    private static @Nullable Tags tags(String name, @Nullable String text) throws ApiException {
        if (text == null) {
            return null;
        }
        if (text.strip().equals("*")) {
            return new Tags(true, List.of());
        }
        List<Tag> tags = new ArrayList<>();
        Matcher tag = TAG.matcher(text);
        int at = 0;
        while (at < text.length() && tag.region(at, text.length()).lookingAt()) {
            tags.add(new Tag(tag.group(1) != null, tag.group(2)));
            at = tag.end();
        }
        if (tags.isEmpty() || at < text.length()) {
            throw ApiException.badRequest(name + " must be * or a comma-separated list of quoted versions");
        }
        return new Tags(false, tags);
    }

    /** Returns the entity tag of an entry. */
    static String tag(Entry entry) {
        return "\"" + Version.text(entry.version()) + "\"";
    }

    /** Returns {@link Condition#NONE}, which needs no lookup, if the request has no conditions. */
    Condition asCondition() {
        return match == null && noneMatch == null ? Condition.NONE : this;
    }

    @Override
    public boolean holds(@Nullable Entry held) {
        return matches(held) && (noneMatch == null || !noneMatch.include(held, true));
    }

    private boolean matches(@Nullable Entry held) {
        return match == null || match.include(held, false);
    }

    /** Returns whether the client already has this version. Throws if {@code If-Match} fails. */
    boolean isNotModified(Entry held) throws ApiException {
        if (!matches(held)) {
            throw new ApiException(AgentCalls.unmet(held));
        }
        return !holds(held);
    }
}
