package io.murmur.sidecar.feature.service;

import io.murmur.config.CheckSpec;
import io.murmur.config.ConfigDuration;
import io.murmur.config.IpLiteral;
import io.murmur.config.ServiceSpec;
import io.murmur.config.Tags;
import io.murmur.hierarchical.query.facts.EntryFields;
import io.murmur.protocol.roster.Zone;
import io.murmur.protocol.wire.Bytes;
import io.murmur.sidecar.os.transport.Addresses;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * One instance of a service, as its agent publishes it.
 *
 * @param owner the agent's id
 * @param agent the agent's name
 * @param zone the agent's zone
 * @param spec the service, with its address filled in; a worker's port is 0
 * @param persistent whether it was registered through the API, so that the agent restores it from this entry after a restart
 * @param defaultAddress whether it is persistent and was registered without an address, so that it moves with its agent
 * @param callPort the gossip port of its agent if it is a worker, which takes calls; otherwise 0
 * @param health the result of the last check
 * @param version the version of the entry; 0 before it is published
 */
public record Instance(
        long owner,
        String agent,
        Zone zone,
        ServiceSpec spec,
        boolean persistent,
        boolean defaultAddress,
        int callPort,
        CheckResult health,
        long version) {
    private static final String COMMAND = "command";

    public InetAddress address() {
        return InetAddress.ofLiteral(spec.address());
    }

    /** Returns whether this is a worker whose address names a slot at a relay, which only calls can use. */
    public boolean isRelayed() {
        return callPort != 0 && Addresses.isRelayed(new InetSocketAddress(address(), callPort));
    }

    public boolean healthy() {
        return health.healthy();
    }

    /** Returns the value of the instance's entry. */
    Bytes encode() {
        CheckSpec check = spec.check();
        Map<String, String> values = new TreeMap<>();
        values.put("agent", agent);
        values.put("zone", zone.label());
        values.put("address", spec.address());
        values.put("port", Integer.toString(spec.port()));
        values.put("kept", Boolean.toString(persistent));
        values.put("defaultAddress", defaultAddress ? "true" : "");
        values.put("callPort", callPort == 0 ? "" : Integer.toString(callPort));
        values.put("healthy", Boolean.toString(health.healthy()));
        values.put("reason", health.reason());
        values.put("http", check.http());
        values.put("tcp", check.tcp());
        if (check.ttl().nanos() > 0) {
            values.put("ttl", check.ttl().toString());
        }
        if (!check.command().isEmpty()) {
            values.put(COMMAND, "yes"); // the command line stays private
        }
        if (!check.equals(CheckSpec.NONE)) {
            values.put("every", check.every().toString());
            values.put("within", check.within().toString());
        }
        values.values().removeIf(String::isEmpty);
        return new EntryFields(values, spec.tags().values()).encode();
    }

    /** Decodes an instance, or returns null if the value is malformed. */
    public static @Nullable Instance read(long owner, long version, String name, String id, byte[] value) {
        EntryFields fields = EntryFields.read(value);
        if (fields == null || name.isEmpty() || !IpLiteral.isAddress(fields.value("address"))) {
            return null;
        }
        try {
            ServiceSpec spec = new ServiceSpec(
                    name,
                    id.equals(name) ? "" : id,
                    fields.value("address"),
                    Integer.parseInt(fields.value("port")),
                    new Tags(fields.tags()),
                    check(fields));
            return new Instance(
                    owner,
                    fields.value("agent"),
                    new Zone(fields.value("zone")),
                    spec,
                    fields.value("kept").equals("true"),
                    fields.value("defaultAddress").equals("true"),
                    Math.clamp(Integer.parseInt("0" + fields.value("callPort")), 0, 0xFFFF),
                    new CheckResult(fields.value("healthy").equals("true"), fields.value("reason")),
                    version);
        } catch (IllegalArgumentException | ArithmeticException e) {
            return null;
        }
    }

    private static CheckSpec check(EntryFields fields) {
        CheckSpec none = CheckSpec.NONE;
        return new CheckSpec(
                fields.value("http"),
                fields.value("tcp"),
                duration(fields, "ttl", none.ttl()),
                fields.value(COMMAND).isEmpty() ? List.of() : List.of(COMMAND),
                duration(fields, "every", none.every()),
                duration(fields, "within", none.within()));
    }

    private static ConfigDuration duration(EntryFields fields, String name, ConfigDuration fallback) {
        String text = fields.value(name);
        return text.isEmpty() ? fallback : ConfigDuration.parse(text);
    }
}
