package io.murmur.sidecar.service;

import io.murmur.config.CheckSpec;
import io.murmur.config.ConfigDuration;
import io.murmur.config.IpLiteral;
import io.murmur.config.ServiceSpec;
import io.murmur.protocol.roster.Zone;
import io.murmur.protocol.wire.Bytes;
import java.net.InetAddress;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * A service at one agent, as that agent tells the swarm.
 *
 * @param owner the id of the agent
 * @param agent its name
 * @param zone where it is
 * @param spec the service, with its address
 * @param kept whether the agent goes on with it after a restart, though no file names it
 * @param health what the last check found
 * @param version of the entry that tells it; 0 before it is told
 */
public record Instance(
        long owner, String agent, Zone zone, ServiceSpec spec, boolean kept, CheckResult health, long version) {
    private static final String COMMAND = "command";

    public InetAddress address() {
        return InetAddress.ofLiteral(spec.address());
    }

    public boolean healthy() {
        return health.healthy();
    }

    /** Returns the value of the entry that says this. */
    Bytes encode() {
        CheckSpec check = spec.check();
        Map<String, String> values = new TreeMap<>();
        values.put("agent", agent);
        values.put("zone", zone.label());
        values.put("address", spec.address());
        values.put("port", Integer.toString(spec.port()));
        values.put("kept", Boolean.toString(kept));
        values.put("healthy", Boolean.toString(health.healthy()));
        values.put("reason", health.reason());
        values.put("http", check.http());
        values.put("tcp", check.tcp());
        if (check.ttl().nanos() > 0) {
            values.put("ttl", check.ttl().toString());
        }
        if (!check.command().isEmpty()) {
            values.put(COMMAND, "yes"); // what it runs is nobody else's business
        }
        if (!check.equals(CheckSpec.NONE)) {
            values.put("every", check.every().toString());
            values.put("within", check.within().toString());
        }
        values.values().removeIf(String::isEmpty);
        return new Facts(values, spec.tags()).encode();
    }

    /** Reads what an agent says of a service. Returns null if that makes no sense. */
    static @Nullable Instance read(long owner, long version, String name, String id, byte[] value) {
        Facts facts = Facts.read(value);
        if (facts == null || !IpLiteral.isOne(facts.value("address"))) {
            return null;
        }
        try {
            ServiceSpec spec = new ServiceSpec(
                    name,
                    id.equals(name) ? "" : id,
                    facts.value("address"),
                    Integer.parseInt(facts.value("port")),
                    facts.tags(),
                    check(facts));
            spec.requireWhole();
            return new Instance(
                    owner,
                    facts.value("agent"),
                    new Zone(facts.value("zone")),
                    spec,
                    facts.value("kept").equals("true"),
                    new CheckResult(facts.value("healthy").equals("true"), facts.value("reason")),
                    version);
        } catch (IllegalArgumentException | ArithmeticException e) {
            return null;
        }
    }

    private static CheckSpec check(Facts facts) {
        CheckSpec none = CheckSpec.NONE;
        return new CheckSpec(
                facts.value("http"),
                facts.value("tcp"),
                span(facts, "ttl", none.ttl()),
                facts.value(COMMAND).isEmpty() ? List.of() : List.of(COMMAND),
                span(facts, "every", none.every()),
                span(facts, "within", none.within()));
    }

    private static ConfigDuration span(Facts facts, String name, ConfigDuration standard) {
        String text = facts.value(name);
        return text.isEmpty() ? standard : ConfigDuration.parse(text);
    }
}
