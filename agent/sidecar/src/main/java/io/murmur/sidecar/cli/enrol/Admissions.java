package io.murmur.sidecar.cli.enrol;

import io.murmur.config.text.Formats;
import io.murmur.sidecar.api.gather.GatherParameters;
import io.murmur.sidecar.api.http.Encodings;
import io.murmur.sidecar.cli.base.Display;
import io.murmur.sidecar.cli.base.Failure;
import io.murmur.sidecar.feature.enrol.IssuerDocuments.IssuerDocument;
import io.murmur.sidecar.feature.enrol.IssuerDocuments.IssuersDocument;
import io.murmur.sidecar.feature.enrol.JoinTokenDocuments.EnrolmentDocument;
import io.murmur.sidecar.feature.enrol.JoinTokenDocuments.EnrolmentsDocument;
import io.murmur.sidecar.feature.enrol.JoinTokenDocuments.IssuerKnowledgeDocument;
import io.murmur.sidecar.feature.swarm.MemberDocuments.MemberDocument;
import io.murmur.sidecar.trust.authority.Authority;
import io.murmur.sidecar.trust.authority.Delegation;
import io.murmur.sidecar.trust.authority.SwarmFile;
import io.murmur.sidecar.trust.authority.SwarmFileException;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The one account of who was admitted: members, issuers and their logs, as one agent knows them. Does no I/O. */
public record Admissions(List<MemberDocument> members, IssuersDocument listed, EnrolmentsDocument log) {
    private static final int NAMESAKES_MAX = 20;

    /**
     * Returns the id of the only agent with a name or id. Agents choose their names, so an id is never looked up as one.
     * Revoked namesakes count, or a repeated command would hit a machine's replacement.
     */
    public String find(String agent, String hintIfNone) {
        boolean byId = GatherParameters.id(agent).isPresent();
        Map<String, String> found = new TreeMap<>();
        members.stream()
                .filter(each -> byId ? agent.equalsIgnoreCase(each.id()) : agent.equals(each.name()))
                .forEach(each -> found.put(each.id(), each.status() + ", " + each.address()));
        log.enrolments().stream()
                .filter(each -> byId ? agent.equalsIgnoreCase(each.agentId()) : agent.equals(each.agentName()))
                .forEach(each -> found.putIfAbsent(each.agentId(), "enrolled " + Formats.time(each.atMillis())));
        issuers().filter(each -> each.id().equalsIgnoreCase(agent)).forEach(each -> found.put(each.id(), "issuer"));
        if (found.size() == 1) {
            return found.keySet().iterator().next();
        }
        String namesakes = found.entrySet().stream()
                .limit(NAMESAKES_MAX)
                .map(each -> each.getKey() + " (" + each.getValue() + ")")
                .collect(Collectors.joining(", "));
        throw Failure.negative(
                found.isEmpty()
                        ? "no member has the " + (byId ? "id " : "name ") + agent + "; see `murmur members`"
                                + hintIfNone
                        : "several members have the name " + agent + ", or had it; specify one by id: " + namesakes);
    }

    /** Returns the ids of the live members. */
    public Set<String> live() {
        return members.stream()
                .filter(each -> !each.isDead() && !each.status().equals("left"))
                .map(MemberDocument::id)
                .collect(Collectors.toSet());
    }

    /** Returns the unrevoked lasting agents that some tokens have enrolled. */
    List<EnrolmentDocument> enrolledBy(Set<String> tokens, Predicate<String> ids) {
        return log.enrolments().stream()
                .filter(each -> !each.isEphemeral())
                .filter(each -> tokens.contains(each.tokenId()) && !each.revoked() && ids.test(each.agentId()))
                .toList();
    }

    /** Returns the tokens that have enrolled an agent. */
    List<String> tokensOf(String id) {
        return log.enrolments().stream()
                .filter(each -> each.agentId().equals(id))
                .map(EnrolmentDocument::tokenId)
                .toList();
    }

    /** Returns whether only ephemeral tokens have enrolled an agent. Its own claim to be ephemeral proves nothing. */
    public boolean isEphemeral(String id) {
        List<EnrolmentDocument> own = log.enrolments().stream()
                .filter(each -> each.agentId().equals(id))
                .toList();
        return !own.isEmpty() && own.stream().allMatch(EnrolmentDocument::isEphemeral);
    }

    /** Returns whether a full log may have dropped enrolments of a token. */
    boolean isIncomplete(String token) {
        List<String> incomplete = log.incompleteTokenIds(); // null unless the log is truncated
        return incomplete != null
                && (incomplete.contains(token)
                        || log.enrolments().stream()
                                .noneMatch(each -> each.tokenId().equals(token)));
    }

    /** Returns the present and former issuers. */
    public Stream<IssuerDocument> issuers() {
        return Stream.concat(listed.issuers().stream(), listed.former().stream());
    }

    public boolean isRetired(String id) {
        return issuers().anyMatch(each -> each.id().equals(id) && each.untilMillis() == Delegation.RETIRED);
    }

    /** Returns the issuers at which a new machine can join. It cannot use a relayed address, which has a slash. */
    public List<IssuerDocument> admitting() {
        return listed.issuers().stream()
                .filter(each -> each.live() && !each.address().contains("/"))
                .toList();
    }

    /** Returns a warning for each live issuer that is not {@link #admitting}. */
    public Stream<String> relayed() {
        return listed.issuers().stream()
                .filter(each -> each.live() && !admitting().contains(each))
                .map(each -> "the issuer " + name(each) + " is relayed, so it admits nobody from another network");
    }

    public static String name(IssuerDocument issuer) {
        return Display.line(issuer.name() == null ? issuer.id() : issuer.name());
    }

    /** Returns what the issuers of the agent's principal know, its own knowledge first. */
    Stream<IssuerKnowledgeDocument> knowledge() {
        return log.issuers().stream();
    }

    /** Returns the issuers that can deliver keys, and have not confirmed a retirement. */
    public Stream<IssuerDocument> unawareOf(String retired) {
        return issuers()
                .filter(each -> listed.issuers().contains(each) || (each.live() && isRetired(each.id())))
                .filter(each -> knowledge()
                        .anyMatch(known -> known.issuerId().equals(each.id())
                                && Collections.disjoint(known.retiredIds(), List.of(retired, each.id()))));
    }

    /** Signs an issuer's retirement, which closes its log at the last enrolment that is known here. */
    public Delegation retire(String id, Authority authority) throws SwarmFileException {
        long lastMillis = log.enrolments().stream()
                .filter(each -> each.issuerId().equals(id) && !each.isEphemeral())
                .mapToLong(EnrolmentDocument::atMillis)
                .reduce(1, Math::max);
        for (IssuerDocument issuer : issuers().toList()) {
            Delegation held = SwarmFile.DELEGATION.parse(issuer.delegation());
            if (Encodings.hex(held.id()).equals(id)) {
                return held.isRetirement() ? held : authority.retire(held, lastMillis);
            }
        }
        throw Failure.negative("agent " + id + " is no issuer; see `murmur delegate --list`");
    }

    /** Returns the command that retires an issuer, for a message. */
    public static String retirement(IssuerDocument issuer) {
        return "`murmur delegate --retire " + issuer.id() + " --key authority.key`";
    }
}
