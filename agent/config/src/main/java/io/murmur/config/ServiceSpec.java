package io.murmur.config;

import io.murmur.config.text.ConfigException;
import io.murmur.config.text.LookalikeSpaces;
import io.murmur.config.text.YamlReader;
import java.util.regex.Pattern;

/**
 * A service definition, from the configuration or the API.
 *
 * @param name a DNS label by which clients find the service
 * @param id distinguishes instances with the same name on one agent; empty to use the name
 * @param address its IP address; empty to use the agent's
 * @param check its health check
 */
public record ServiceSpec(String name, String id, String address, int port, Tags tags, CheckSpec check) {
    /** The maximum size of a service's tags. */
    private static final int TAG_BYTES_MAX = 512;

    private static final int PORT_MAX = 0xFFFF;
    private static final Pattern LABEL = Pattern.compile("[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?");

    /** The defaults of a service. Not a valid service, since it has no name or port. */
    public static final ServiceSpec NONE = new ServiceSpec("", "", "", 0, Tags.NONE, CheckSpec.NONE);

    public ServiceSpec {
        Check.that(
                name.isEmpty() || LABEL.matcher(name).matches(),
                "name must be 1 to 63 lower-case letters, digits and dashes, as in DNS: \"" + name + "\"");
        Check.that(
                id.isEmpty() || LABEL.matcher(id).matches(),
                "id must be 1 to 63 lower-case letters, digits and dashes: \"" + id + "\"");
        Check.that(port >= 0 && port <= PORT_MAX, "port must be 1 to " + PORT_MAX);
        Check.that(
                address.isEmpty() || IpLiteral.isAddress(address),
                "address must be an IP address: \"" + address + "\"");
        address = address.matches("0\\.0\\.0\\.0|::") ? "" : address; // where a server listens, but nobody can connect
        Check.that(tags.toString().length() <= TAG_BYTES_MAX, "tags can have at most " + TAG_BYTES_MAX + " characters");
    }

    /**
     * Parses a registration: a JSON object with the same keys as in the configuration, in which the name is optional.
     *
     * @throws ConfigException with all problems found
     */
    public static ServiceSpec read(String name, String text) throws ConfigException {
        ServiceSpec parsed;
        try {
            parsed = new Binder().read(NONE, new YamlReader("the body").readJson(text));
        } catch (ConfigException e) {
            throw new ConfigException(LookalikeSpaces.explain("the body", text, e.problems()));
        }
        Check.that(
                parsed.name.isEmpty() || parsed.name.equals(name),
                "the name in the body differs from the name in the path");
        ServiceSpec named = new ServiceSpec(name, parsed.id, parsed.address, parsed.port, parsed.tags, parsed.check);
        named.requireComplete();
        return named;
    }

    /** Throws {@link IllegalArgumentException} if the name or the port is missing. */
    public void requireComplete() {
        Check.that(!name.isEmpty(), "a service needs a name");
        Check.that(port > 0, "the service " + name + " needs a port");
    }

    /** Returns the id, which defaults to the name. */
    public String effectiveId() {
        return id.isEmpty() ? name : id;
    }

    /** Returns the label that is unique among the agent's services: {@code name} or {@code name/id}. */
    public String label() {
        return id.isEmpty() || id.equals(name) ? name : name + "/" + id;
    }
}
