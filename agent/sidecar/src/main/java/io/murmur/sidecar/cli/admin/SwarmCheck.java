package io.murmur.sidecar.cli.admin;

import io.murmur.config.text.Formats;
import io.murmur.sidecar.api.gather.CoverageDocuments.CoverageDocument;
import io.murmur.sidecar.api.http.Json;
import io.murmur.sidecar.cli.base.Client;
import io.murmur.sidecar.cli.base.Failure;
import io.murmur.sidecar.feature.admin.HealthDocuments.HealthDocument;
import io.murmur.sidecar.feature.admin.HealthDocuments.VersionDocument;
import io.murmur.sidecar.feature.service.TroubleTag;
import io.murmur.sidecar.feature.swarm.MemberDocuments.LegacyDocument;
import io.murmur.sidecar.feature.swarm.MemberDocuments.MemberDocument;
import io.murmur.sidecar.feature.swarm.MemberDocuments.MembersDocument;
import io.murmur.sidecar.feature.swarm.MemberDocuments.SwarmDocument;
import io.murmur.sidecar.feature.swarm.NetworkDocuments.NetworkDocument;
import io.murmur.sidecar.feature.swarm.NetworkDocuments.PathsDocument;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The part of {@code murmur doctor} that examines the swarm of a running agent. */
record SwarmCheck(
        VersionDocument agent,
        HealthDocument health,
        SwarmDocument swarm,
        @Nullable PathsDocument paths) {
    private static final int NAMED_MAX = 3;

    static SwarmCheck of(Client client, VersionDocument agent, HealthDocument health) {
        SwarmDocument swarm = Json.read(client.getFresh("/v1/swarm", Duration.ZERO), SwarmDocument.class);
        return new SwarmCheck(agent, health, swarm, paths(client));
    }

    private static @Nullable PathsDocument paths(Client client) {
        try {
            return client.get("/v1/network", NetworkDocument.class).paths();
        } catch (Failure busy) {
            return null; // the other findings still hold
        }
    }

    /** Returns whether the agent may hold requests for its entries, and then refuse them. */
    boolean isJoining() {
        return health.lifecycle().equals("joining") && !SetupCheck.hasTrouble(health, Set.of("incomplete"));
    }

    /** Names the first few other members that announce each trouble. */
    List<String> troubledMembers(Client client) {
        return members(client, Stream.of(TroubleTag.values()).filter(tag -> tag != TroubleTag.CAPACITY));
    }

    /** Says how much of the capacity is used, and warns of agents that are too small for it. These are not problems. */
    List<String> capacityNotes(Client client) {
        List<String> notes = new ArrayList<>();
        if (isJoining()) {
            return notes;
        }
        CapacityCheck.of(client).ifPresent(capacity -> {
            notes.add(capacity.use());
            capacity.warning().ifPresent(notes::add);
            if (capacity.capacity().swarm() != null) {
                notes.addAll(members(client, Stream.of(TroubleTag.CAPACITY)));
            }
        });
        return notes;
    }

    private List<String> members(Client client, Stream<TroubleTag> tags) {
        if (swarm.coverage().agents() <= 1
                || paths == null
                || isJoining()
                || SetupCheck.hasTrouble(health, Set.of("incomplete"))) {
            return List.of();
        }
        return tags.flatMap(tag ->
                        holders(client, tag).map(member -> describe(tag, member.name() + " at " + member.address())))
                .toList();
    }

    private Stream<MemberDocument> holders(Client client, TroubleTag tag) {
        String path =
                "/v1/members?status=live&limit=" + (TroubleTag.NAMED_MAX + 1) + "&where=" + tag.key + "%3D" + tag.value;
        return Json.read(client.getFresh(path, Duration.ZERO), MembersDocument.class).members().stream()
                .filter(member -> !member.id().equals(agent.agentId()))
                .limit(TroubleTag.NAMED_MAX);
    }

    private static String describe(TroubleTag tag, String member) {
        return switch (tag) {
            case STORE ->
                "store: " + member + " cannot save to its disk, so it does not vote. Free or repair that disk";
            case ISSUER ->
                "issuer: " + member + " cannot write to its disk, so it admits only jobs. Free or repair that disk";
            case MEMORY ->
                "memory: " + member + " is full or nearly full, so it may reject writes and miss those of others."
                        + " `murmur health` there says whether to wait, delete entries or raise a limit";
            case VALUES ->
                "values: " + member + " lacks large values, which have too few copies or are lost."
                        + " `murmur doctor` there names their keys and the remedy";
            case THROTTLED ->
                "throttled: an application at " + member + " writes faster than the swarm can take it, or did within"
                        + " the last minute. Its writes wait, and those of others do not";
            case CAPACITY ->
                "warning: " + member + " is sized for less than the swarm's capacity, and stops serving if the state"
                        + " outgrows it. Raise its heap and any limits that you have set, or lower the capacity to"
                        + " what `murmur capacity` shows there";
            case HORIZON ->
                "horizon: " + member + " shortens the swarm's horizon for lack of room, so a stopped member may"
                        + " discard values. `murmur health` there says whose heap and limits to raise; or delete fewer keys";
        };
    }

    /**
     * Returns one line for each problem.
     *
     * @param ready whether the agent is a member; otherwise it is no news that it cannot see the swarm
     */
    List<String> findings(boolean ready) {
        List<String> findings = new ArrayList<>();
        if (isUnreachable() || isShutOut()) {
            return findings; // its trouble names the cause of all that follows
        }
        CoverageDocument coverage = swarm.coverage();
        if (coverage.agents() <= 1 && swarm.dead() > 0) {
            findings.add("alone: "
                    + (swarm.dead() == 1 ? "no other member" : "none of the " + swarm.dead() + " other members")
                    + " responds: they have stopped, or UDP between them and " + agent.address()
                    + " is blocked");
        }
        if (ready && swarm.cutOff()) {
            findings.add("cut off: " + agent.agentName()
                    + " hears no leader of the top group: an election is running, or the network is partitioned;"
                    + " see `murmur tree`");
        }
        swarm.lostGroups()
                .forEach(lost -> findings.add("lost group: " + lost.group() + " has been unreachable since "
                        + Formats.time(lost.sinceMillis())
                        + (lost.address() == null ? "" : ", last led from " + lost.address())
                        + ". Restart or reconnect its agents, or run `murmur forget --group " + lost.group() + "`"));
        if (ready && coverage.partial() && !isTransient()) {
            findings.add(partial());
        }
        return findings;
    }

    /** Returns whether {@link #findings} describes one of the agent's troubles already. */
    boolean covers(String trouble, boolean ready) {
        return switch (trouble) {
            case "lost" -> !swarm.lostGroups().isEmpty();
            // an agent that is not admitted loses its relay too
            case "address" -> SetupCheck.needsPassport(health);
            case "isolated" -> swarm.coverage().agents() <= 1 && swarm.dead() > 0;
            case "tree" -> isUnreachable() || (ready && swarm.cutOff());
            default -> false;
        };
    }

    /** Returns whether the tree is changing around an agent that has no lasting trouble. */
    boolean isSettling() {
        return health.troubles().isEmpty()
                && (swarm.cutOff() || "changing".equals(swarm.coverage().reason()));
    }

    /** Returns whether the answer is partial for a reason that ends by itself, or with a switch that is under way. */
    private boolean isTransient() {
        String reason = swarm.coverage().reason();
        return "changing".equals(reason)
                || "throttled".equals(reason)
                || ("missing".equals(reason) && !swarm.waitsFor().isEmpty());
    }

    private String partial() {
        return "partial: the swarm could not be examined as a whole: "
                + swarm.coverage().explanation();
    }

    /** Describes the swarm, in a phrase that starts with the agent's name. */
    String summary() {
        CoverageDocument coverage = swarm.coverage();
        boolean alone = coverage.agents() <= 1 && !coverage.partial();
        return agent.agentName() + " is in a swarm of " + (coverage.partial() ? "at least " : "") + coverage.agents()
                + (coverage.groups() > 1 ? " in " + coverage.groups() + " groups" : "")
                + (alone ? "; others join it at " + agent.address() : "")
                + (swarm.dead() == 0 ? "" : "; " + swarm.dead() + " dead, see `murmur members`");
    }

    /** Says how the members reach each other, and whom they wait for. These are not problems. */
    List<String> networkNotes() {
        List<String> notes = new ArrayList<>(isTransient() && !isUnreachable() ? List.of(partial()) : List.of());
        if (paths != null) {
            notes.addAll(pathNotes(paths));
        }
        swarm.waitsFor().forEach(legacy -> notes.add(describe(legacy)));
        if (!health.provenSenders()) {
            notes.add("senders are not proven: any member can send in another's name. Set security.envelopeMin: 3");
        }
        return notes;
    }

    /** Says how long deletions are remembered, and why. These are not problems. */
    List<String> deletionNotes() {
        List<String> notes = new ArrayList<>();
        if (swarm.dead() > 0 || !swarm.lostGroups().isEmpty()) {
            notes.add(collection());
        } else if (swarm.leftMillis() != null) {
            notes.add(
                    "tombstones: kept for membership.forget, or until space is short, because an agent left with its data at about "
                            + Formats.time(swarm.leftMillis()) + ". Nothing needs to be done");
        }
        notes.add("horizon: an agent may be away for "
                + Formats.duration(Duration.ofMillis(swarm.horizonMillis()))
                + " and still learn of every deletion");
        return notes;
    }

    /** Returns whether the agent is refused or a clone, so that its view of the swarm means nothing. */
    boolean isShutOut() {
        return health.lifecycle().equals("silent") || SetupCheck.hasTrouble(health, Set.of("admission"));
    }

    private boolean isUnreachable() {
        return paths != null && paths.reachability().equals("unreachable");
    }

    private List<String> pathNotes(PathsDocument known) {
        List<String> notes = new ArrayList<>();
        if (known.reachability().equals("relayed") || known.reachability().equals("filtered")) {
            notes.add(known.reachability() + ": " + known.explanation());
        }
        if (known.clients() > 0) {
            notes.add("relay: " + agent.agentName() + " forwards for " + Formats.count(known.clients(), "member")
                    + (known.dropped() == 0
                            ? ""
                            : ", and has dropped " + known.dropped() + " datagrams over its budget"));
        }
        known.detours().entrySet().stream()
                .limit(NAMED_MAX)
                .forEach(
                        detour -> notes.add("broken link: " + agent.agentName() + " at " + agent.address() + " reaches "
                                + detour.getKey() + " only through " + detour.getValue()
                                + ". Allow UDP between the two, in both directions"));
        return notes;
    }

    private String collection() {
        List<String> absent = Stream.concat(
                        swarm.lostGroups().stream().map(lost -> "group " + lost.group()),
                        swarm.deadMembers().stream()
                                .map(member -> member.name().isEmpty() ? member.id() : member.name()))
                .toList();
        return "tombstones: held back for "
                + absent.stream().limit(NAMED_MAX).collect(Collectors.joining(", "))
                + (absent.size() > NAMED_MAX ? " and others" : "")
                + ", unless room is short. Restart them, or forget those that are gone for good"
                + (swarm.deadMembers().isEmpty() ? "" : ": `murmur forget MEMBER`");
    }

    private static String describe(LegacyDocument legacy) {
        String where = legacy.agentId() == null
                ? "agent " + legacy.witness() + " is in contact with one"
                : legacy.agentId() + " is one";
        return "waiting for flat agents to restart as hierarchical (" + where + ")";
    }
}
