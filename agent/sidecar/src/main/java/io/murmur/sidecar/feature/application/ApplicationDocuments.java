package io.murmur.sidecar.feature.application;

/** The JSON documents for applications. Their comments become the API's descriptions. */
public final class ApplicationDocuments {
    private ApplicationDocuments() {}

    /**
     * An application, which lasts until its stream closes.
     *
     * @param id the value of the parameter {@code application}
     */
    public record ApplicationDocument(String id) {}
}
