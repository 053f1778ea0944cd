package io.murmur.schema.render;

/** Thrown for a template or a {@code weaver.yaml} that cannot be rendered. The message includes the location. */
public final class InvalidTemplates extends RuntimeException {
    private static final long serialVersionUID = 1;

    InvalidTemplates(String message) {
        super(message);
    }
}
