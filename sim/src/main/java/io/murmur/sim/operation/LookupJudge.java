package io.murmur.sim.operation;

import io.murmur.hierarchical.query.index.Lookup;
import io.murmur.hierarchical.query.index.LookupStatus;
import io.murmur.sim.engine.Swarm;
import java.util.BitSet;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;

/** Compares the answers of lookups with the instances that really run. */
final class LookupJudge {
    private final Swarm swarm;
    private final Truth truth;
    private final FactPublisher facts;
    /** The agents that have, or had, an instance of each service that was looked up. */
    private final Map<String, Owners> services = new HashMap<>();

    private int renewals;

    /** Agents by index, and their indices by id. */
    private record Owners(BitSet agents, Map<Long, Integer> indices) {}

    LookupJudge(Swarm swarm, Truth truth, FactPublisher facts) {
        this.swarm = swarm;
        this.truth = truth;
        this.facts = facts;
    }

    private Owners owners(String service) {
        if (renewals != truth.renewals()) {
            renewals = truth.renewals();
            services.clear();
        }

        return services.computeIfAbsent(service, _ -> {
            Owners owners = new Owners(facts.owners(service), new HashMap<>());
            owners.agents.stream()
                    .forEach(
                            index -> swarm.population().identities(index).forEach(id -> owners.indices.put(id, index)));
            return owners;
        });
    }

    /** Records that a service has another instance. */
    void onRegistered(String service) {
        services.remove(service);
    }

    /** Returns the agents whose instances an answer lists, without any that never had one. */
    BitSet listed(String service, Lookup answer) {
        Map<Long, Integer> indices = owners(service).indices;
        BitSet listed = new BitSet();
        answer.rows().stream()
                .mapToInt(row -> indices.getOrDefault(row.owner(), -1))
                .filter(index -> index >= 0)
                .forEach(listed::set);
        return listed;
    }

    /** Returns an agent that an answer lists although it has been dead for longer than the bound, or -1. */
    int overdue(String service, Lookup answer, long asked) {
        return answer.status().freshness() != LookupStatus.Freshness.CURRENT
                ? -1 // the last known instances, and marked so
                : listed(service, answer).stream()
                        .filter(index -> !truth.isPossible(index, asked))
                        .findFirst()
                        .orElse(-1);
    }

    /** Returns the differences from the truth, except for {@link #overdue} instances. */
    Judgement judge(String service, Lookup answer, long asked) {
        LookupStatus status = answer.status();
        Judgement judgement = new Judgement(!status.partial());
        BitSet owners = owners(service).agents;
        BitSet listed = listed(service, answer);
        int known = listed.cardinality();
        // the last known instances may be those of any former identity
        int former = Math.max(
                truth.replaced(asked).length,
                status.freshness() == LookupStatus.Freshness.STALE ? truth.renewals() : 0);
        judgement.count("rows", answer.rows().size(), new Truth.Range(known, known, known + former));
        listed.stream().filter(index -> !truth.isLive(index)).forEach(index -> judgement.lists(index, true));
        if (status.partial()) {
            return judgement;
        }
        judgement.count(
                "instances",
                status.instances(),
                truth.count(asked, owners::get, index -> owners.get(index) && isNew(index, service, asked)));
        judgement.count("agents covered", status.coverage().agents(), truth.count(asked, index -> true));
        owners.stream()
                .filter(index -> !status.truncated() && truth.isLive(index) && !listed.get(index))
                .forEach(index ->
                        judgement.lacks(index, truth.isCertain(index, asked) && !isNew(index, service, asked)));
        return judgement;
    }

    private boolean isNew(int agent, String service, long asked) {
        return truth.isRecent(facts.registeredRound(agent, service), asked);
    }

    /** Returns an answer in words. */
    static String describe(Lookup answer) {
        LookupStatus status = answer.status();
        boolean current = status.freshness() == LookupStatus.Freshness.CURRENT;
        return String.format(Locale.ROOT, "%,d of %,d instances", answer.rows().size(), status.instances())
                + Gathers.describe(status.coverage())
                + (current ? "" : ", " + status.freshness().name().toLowerCase(Locale.ROOT));
    }
}
