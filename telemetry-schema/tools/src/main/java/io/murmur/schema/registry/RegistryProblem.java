package io.murmur.schema.registry;

/** An error in a registry, and its source location. */
public record RegistryProblem(Place place, String message) {
    @Override
    public String toString() {
        return place + ": " + message;
    }
}
