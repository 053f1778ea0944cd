package io.murmur.config;

import io.murmur.config.text.ConfigException;
import io.murmur.config.text.YamlReader;
import java.util.regex.Pattern;

/**
 * A service as its agent's operator or its application describes it.
 *
 * @param name by which others find it, as a label of DNS
 * @param id tells it from others with that name at the same agent; the name itself if empty
 * @param address where it is; that of the agent if empty
 * @param port where it listens
 * @param tags what else is said of it
 * @param check how the agent learns whether it is healthy
 */
public record ServiceSpec(String name, String id, String address, int port, Tags tags, CheckSpec check) {
    /** The most bytes of the tags of a service. */
    private static final int TAG_BYTES_MAX = 512;

    private static final int PORT_MAX = 0xFFFF;
    private static final Pattern LABEL = Pattern.compile("[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?");

    /** What holds where nothing is said. It is no service yet. */
    public static final ServiceSpec NONE = new ServiceSpec("", "", "", 0, Tags.NONE, CheckSpec.NONE);

    public ServiceSpec {
        Check.that(
                name.isEmpty() || LABEL.matcher(name).matches(),
                "name must be 1 to 63 lower-case letters, digits and dashes, as in DNS: \"" + name + "\"");
        Check.that(
                id.isEmpty() || LABEL.matcher(id).matches(),
                "id must be 1 to 63 lower-case letters, digits and dashes: \"" + id + "\"");
        Check.that(port >= 0 && port <= PORT_MAX, "port must be 1 to " + PORT_MAX);
        Check.that(address.isEmpty() || IpLiteral.isOne(address), "address must be an IP address: \"" + address + "\"");
        Check.that(tags.toString().length() <= TAG_BYTES_MAX, "tags have up to " + TAG_BYTES_MAX + " characters");
    }

    /**
     * Reads what an application says of a service: an object of JSON with the same names as in a configuration, but for its name.
     *
     * @throws ConfigException with all that is wrong
     */
    public static ServiceSpec read(String name, String text) throws ConfigException {
        Binder binder = new Binder();
        ServiceSpec said = binder.bind(NONE, new YamlReader("the body").readJson(text), "");
        if (!binder.problems().isEmpty()) {
            throw new ConfigException(binder.problems());
        }
        Check.that(said.name.isEmpty() || said.name.equals(name), "the name is in the path already");
        ServiceSpec whole = new ServiceSpec(name, said.id, said.address, said.port, said.tags, said.check);
        whole.requireWhole();
        return whole;
    }

    /** Throws if something is missing that only the operator knows. */
    public void requireWhole() {
        Check.that(!name.isEmpty(), "a service needs a name");
        Check.that(port > 0, "the service " + name + " needs a port");
    }

    /** Returns the id, or the name where there is none. */
    public String ownId() {
        return id.isEmpty() ? name : id;
    }

    /** Returns what tells the service from others of the same agent. */
    public String label() {
        return id.isEmpty() || id.equals(name) ? name : name + "/" + id;
    }
}
