package io.murmur.sidecar.api.http;

import io.netty.util.AttributeKey;
import java.util.List;
import java.util.Map;

/** Translates between the names that a caller uses and those that are stored. */
public interface Translation {
    /** For a caller that uses the stored names. */
    Translation NONE = new Translation() {};

    /** Set on the connection of a stream. */
    AttributeKey<Translation> OF_STREAM = AttributeKey.valueOf("translation");

    /** Checks and translates the parameters of a request, or of a frame that follows it. */
    default Map<String, List<String>> parameters(Map<String, List<String>> given) throws ApiException {
        return given;
    }

    /** Returns a document without the items that the caller may not see. */
    default Object filter(Object document) {
        return document;
    }

    /** Returns what the caller sees of a text component of a document. */
    default String show(String component, String stored) {
        return stored;
    }

    default Problem show(Problem problem) {
        return new Problem(
                problem.type(), problem.title(), problem.status(), show("detail", problem.detail()), problem.copies());
    }
}
