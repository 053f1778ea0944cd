package io.murmur.sim.facts;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.murmur.hierarchical.query.facts.EntryFields;
import io.murmur.hierarchical.query.facts.FactNames;
import io.murmur.hierarchical.query.facts.MemberFacts;
import io.murmur.hierarchical.query.facts.Readings;
import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.random.SplitMix64;
import io.murmur.protocol.state.OwnedKey;
import io.murmur.protocol.wire.Bytes;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Encodes a simulated agent's facts as a deployed agent does. */
public final class FactEntries {
    /** The id of every simulated instance. An agent has at most one of each service. */
    public static final String INSTANCE = "1";

    private FactEntries() {}

    /** One fact, by its {@link FactNames name}. */
    public record Fact(String name, Bytes value) {
        /** Returns the key under which an agent publishes this fact. */
        public byte[] key(long owner) {
            return OwnedKey.of(identity(owner), name.getBytes(UTF_8));
        }
    }

    /** Returns what stands for the hash of an agent's public key, which starts with its id. */
    public static Hash identity(long id) {
        return Hash.of(id, SplitMix64.mix(id), 0, 0);
    }

    /** Returns the facts with which an agent starts. */
    public static List<Fact> initial(FactPlan plan, long seed, int index) {
        List<Fact> facts = new ArrayList<>(plan.perAgent());
        if (plan.tags() > 0) {
            facts.add(new Fact(FactNames.TAGS, new EntryFields(Map.of(), plan.tagsOf(seed, index)).encode()));
        }
        if (plan.services() > 0) {
            facts.add(service(plan.serviceOf(seed, index), index));
        }
        if (plan.keys()) {
            facts.add(keys(plan.initialKeys()));
        }
        if (plan.readings() > 0) {
            facts.add(readings(plan.readingsOf(seed, index)));
        }
        return facts;
    }

    /** Returns a healthy instance of a service at an agent. */
    public static Fact service(String name, int index) {
        String address = "10." + (index >>> 16) + "." + (index >>> 8 & 0xFF) + "." + (index & 0xFF);
        Map<String, String> fields =
                Map.of("agent", "agent-" + index, "address", address, "port", "8080", "healthy", "true");
        return new Fact(FactNames.service(name, INSTANCE), new EntryFields(fields, Map.of()).encode());
    }

    public static Fact readings(Readings readings) {
        return new Fact(FactNames.READINGS, readings.encode());
    }

    /** Returns the fact that an agent holds these swarm keys. */
    public static Fact keys(List<Integer> numbers) {
        return new Fact(FactNames.KEYS, MemberFacts.encodeKeys(numbers));
    }
}
