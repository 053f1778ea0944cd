package io.murmur.schema.registry;

/**
 * One difference between a registry and an earlier one.
 *
 * @param place its source location
 * @param gone whether the definition was removed, so that the location is in the earlier registry
 * @param breaking whether dashboards, alerts or code written for the earlier registry may fail
 */
public record RegistryChange(Place place, boolean gone, String message, boolean breaking) {
    @Override
    public String toString() {
        return place + ": " + (breaking ? "breaking: " : "") + message;
    }
}
