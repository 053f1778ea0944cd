package io.murmur.sidecar.feature.call;

import io.murmur.protocol.call.CallRequest;
import io.murmur.protocol.call.Callee;
import io.murmur.protocol.roster.Member;
import io.murmur.protocol.roster.Zone;
import io.murmur.sidecar.api.gather.Covered;
import io.murmur.sidecar.api.gather.GatherParameters;
import io.murmur.sidecar.api.gather.GatherRequest;
import io.murmur.sidecar.api.gather.MemberFinder;
import io.murmur.sidecar.api.http.ApiException;
import io.murmur.sidecar.api.http.Encodings;
import io.murmur.sidecar.api.http.ProblemKind;
import io.murmur.sidecar.api.http.StateGuard;
import io.murmur.sidecar.feature.service.Found;
import io.murmur.sidecar.feature.service.Instance;
import io.murmur.sidecar.feature.service.Search;
import io.murmur.sidecar.feature.service.Services;
import io.murmur.sidecar.host.node.Node;
import io.murmur.sidecar.os.transport.Addresses;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Finds the agents that a call may go to. Thread-safe. */
final class Callees {
    /** As many as the service index has. */
    private static final int INSTANCES_MAX = 128;

    private static final int AGENTS_MAX = 4_096;

    private final Node node;
    private final Services services;
    private final MemberFinder finder;

    /** In a tree, finding an agent asks every group. So a result is kept for as long as that agent responds. */
    private final Map<String, Member> agents = new ConcurrentHashMap<>();

    /**
     * @param names of the callees, by id
     * @param partial whether other groups have yet to report their instances
     */
    record Candidates(List<Callee> callees, Map<Long, String> names, boolean partial) {
        /** Returns these with an agent as the nearest. */
        Candidates preferring(long agent) {
            return new Candidates(
                    callees.stream()
                            .map(each -> each.id() == agent
                                    ? new Callee(agent, each.address(), each.selector(), Integer.MIN_VALUE)
                                    : each)
                            .toList(),
                    names,
                    partial);
        }
    }

    Callees(Node node, Services services) {
        this.node = node;
        this.services = services;
        this.finder = new MemberFinder(node);
    }

    /** Returns the candidates if the agent knows some, and otherwise null. Does not block. */
    @Nullable
    Candidates known(CallSpec call) {
        if (call.agent().isEmpty()) {
            return workers(call, services.peek(call.service(), search(call)), Set.of());
        }
        Member cached = agents.get(call.agent());
        Member listed = cached == null ? null : node.view().roster().find(cached.id());
        Member member = listed == null ? cached : listed;
        return member == null || !member.status().live() ? null : only(member);
    }

    /** @param agent its name or id */
    void remember(String agent, Member member) {
        if (agents.size() >= AGENTS_MAX) {
            agents.clear();
        }
        agents.put(agent, member);
    }

    /** Returns the candidates that have not been tried. Only a named agent can leave none. May block. */
    Candidates find(CallSpec call, Set<Callee> tried) throws ApiException {
        StateGuard.awaitState(node);
        if (!call.agent().isEmpty()) {
            agents.remove(call.agent());
            Member member = member(call.agent());
            remember(call.agent(), member);
            Candidates only = only(member);
            return tried.containsAll(only.callees) ? new Candidates(List.of(), Map.of(), false) : only;
        }
        Found found = services.lookUp(call.service(), search(call), GatherRequest.SWARM);
        Candidates workers = workers(call, found, tried);
        if (workers != null) {
            return workers;
        }
        StateGuard.requireComplete(node);
        String conditions = call.where().stream()
                .map(each -> each.name() + (each.equal() ? "=" : "!=") + each.value())
                .collect(Collectors.joining(" and "));
        boolean registered = found.instances(search(call)).stream().anyMatch(each -> each.callPort() == 0);
        String hint = registered ? "; its registered instances take no calls, so connect to their addresses" : "";
        String scope = found.conclusive() ? "" : " in the part of the swarm that this agent reaches";
        throw new ApiException(
                ProblemKind.NO_INSTANCE,
                "no worker serves " + call.service() + (conditions.isEmpty() ? "" : " with " + conditions) + scope
                        + hint);
    }

    private static Search search(CallSpec call) {
        return new Search(call.where(), false, true, INSTANCES_MAX);
    }

    /**
     * Agents of one zone count as equally near, so that the load spreads among them. An agent chooses among its own
     * workers, so it is asked again only if one of them may have died with the call.
     */
    private @Nullable Candidates workers(CallSpec call, Found found, Set<Callee> tried) {
        Zone here = node.self().zone();
        int attemptsMax = call.idempotent() ? CallRequest.RUNS_MAX : 1;
        List<Callee> callees = new ArrayList<>();
        Map<Callee, Integer> attempts = new HashMap<>();
        Map<Long, String> names = new HashMap<>();
        for (Instance instance : found.instances(new Search(List.of(), false, true, Integer.MAX_VALUE))) {
            if (instance.callPort() == 0 || callees.size() == INSTANCES_MAX) {
                continue;
            }
            Callee callee = new Callee(
                    instance.owner(),
                    Addresses.of(new InetSocketAddress(instance.address(), instance.callPort())),
                    call.where().isEmpty()
                            ? ""
                            : Workers.selector(instance.spec().tags()),
                    -here.shared(instance.zone()));
            if (!tried.contains(callee) && attempts.merge(callee, 1, Integer::sum) <= attemptsMax) {
                callees.add(callee);
                names.put(instance.owner(), instance.agent());
            }
        }
        return callees.isEmpty() ? null : new Candidates(callees, names, found.pending() != null);
    }

    private static Candidates only(Member member) {
        return new Candidates(
                List.of(new Callee(member.id(), member.address())), Map.of(member.id(), member.name()), false);
    }

    private Member member(String agent) throws ApiException {
        long id = GatherParameters.id(agent).orElse(0);
        Member withId = id == 0 ? null : finder.byId(List.of(id)).get(id);
        if (withId != null && withId.status().live()) {
            return withId;
        }
        Covered<List<Member>> named = finder.byName(agent);
        List<Member> live =
                named.answer().stream().filter(member -> member.status().live()).toList();
        if (live.size() == 1) {
            return live.getFirst();
        }
        if (!live.isEmpty()) {
            String ids =
                    live.stream().limit(3).map(each -> Encodings.hex(each.id())).collect(Collectors.joining(", "));
            throw ApiException.badRequest(live.size() + " agents are named " + agent + "; use an id, such as " + ids);
        }
        if (named.coverage().partial()) {
            throw new ApiException(ProblemKind.PARTIAL, "no group that responded has an agent " + agent);
        }
        boolean gone = withId != null || !named.answer().isEmpty();
        throw new ApiException(
                ProblemKind.UNKNOWN_AGENT,
                gone ? agent + " is dead or has left" : "no agent has the name or id " + agent);
    }
}
