package io.murmur.sidecar.feature.voting;

import io.murmur.protocol.roster.Member;
import io.murmur.sidecar.api.gather.MemberFinder;
import io.murmur.sidecar.api.http.ApiException;
import io.murmur.sidecar.api.http.Encodings;
import io.murmur.sidecar.api.http.LatestValueStream.Snapshot;
import io.murmur.sidecar.api.http.PolledWatches;
import io.murmur.sidecar.feature.voting.PostQuantumDocuments.CountersignaturesDocument;
import io.murmur.sidecar.feature.voting.PostQuantumDocuments.CountersignerDocument;
import io.murmur.sidecar.trust.security.OwnerKey;
import io.murmur.voting.agreement.VoterSet;
import io.murmur.voting.countersign.Collected;
import io.murmur.voting.epoch.Epoch;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Collects the countersignatures of one block while it is polled, until they have a quorum. */
final class CountersignatureWatch implements PolledWatches.Source {
    static final String EVENT = "countersignatures";

    /** How long a poll keeps the collection going. It covers the lookup of names between two polls. */
    private static final long WAIT_NANOS = 5_000_000_000L;

    private final CountersignatureRequest request;
    private final MemberFinder members;
    private @Nullable CountersignaturesDocument last;

    private CountersignatureWatch(CountersignatureRequest request) {
        this.request = request;
        this.members = new MemberFinder(request.voting().node());
    }

    /** Starts the collection, so that a refusal is the response to the request. */
    static CountersignatureWatch start(CountersignatureRequest request) throws ApiException {
        if (request.collect(WAIT_NANOS) instanceof Collected.Refused refused) {
            throw new ApiException(CountersignatureRequest.problem(refused));
        }
        return new CountersignatureWatch(request);
    }

    @Override
    public Snapshot read() throws ApiException {
        if (last == null || !last.hasQuorum()) {
            last = switch (request.collect(WAIT_NANOS)) {
                case Collected.Pending pending -> describe(pending);
                case Collected.Complete complete -> describe(complete);
                case Collected.Refused refused -> throw new ApiException(CountersignatureRequest.problem(refused));
            };
        }
        return new Snapshot(last, last);
    }

    private CountersignaturesDocument describe(Collected.Pending pending) throws ApiException {
        Map<Long, Member> found = members.byId(Stream.concat(
                        pending.signed().stream(), pending.missing().stream().map(Collected.Absent::agent))
                .toList());
        return new CountersignaturesDocument(
                false,
                pending.height(),
                pending.weight(),
                pending.quorum(),
                pending.signed().stream().map(id -> voter(id, found, null)).toList(),
                pending.missing().stream()
                        .map(each -> voter(each.agent(), found, CountersignatureRequest.cause(each)))
                        .toList());
    }

    private CountersignaturesDocument describe(Collected.Complete complete) throws ApiException {
        Epoch epoch = complete.trail().end();
        List<Integer> signers = complete.countersignatures().signers();
        List<Long> ids =
                epoch.voters().stream().map(voter -> OwnerKey.idOf(voter.key())).toList();
        Map<Long, Member> found = members.byId(ids);
        VoterSet voters = epoch.voterSet();
        return new CountersignaturesDocument(
                true,
                request.block().height(),
                signers.stream().mapToLong(voters::weight).sum(),
                voters.quorum(),
                signers.stream()
                        .map(index -> voter(ids.get(index), found, null))
                        .toList(),
                IntStream.range(0, ids.size())
                        .filter(index -> voters.weight(index) > 0 && !signers.contains(index))
                        .mapToObj(index -> voter(ids.get(index), found, null))
                        .toList());
    }

    private static CountersignerDocument voter(long id, Map<Long, Member> found, @Nullable String cause) {
        Member member = found.get(id);
        return new CountersignerDocument(Encodings.hex(id), member == null ? null : member.name(), cause);
    }
}
