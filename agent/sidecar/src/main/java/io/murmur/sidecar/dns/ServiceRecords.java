package io.murmur.sidecar.dns;

import io.murmur.sidecar.service.Instance;
import io.netty.handler.codec.dns.DnsRecordType;
import io.netty.handler.codec.dns.DnsResponseCode;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;

/** The records of a service, made once for many questions. For one thread. */
final class ServiceRecords {
    /** More do not fit into the longest message. */
    private static final int PLACES_MAX = 500;

    /** Lists of records that are equally near, the nearest first. */
    private final List<List<Resource>> ranks = new ArrayList<>();

    /** The addresses of the hosts that SRV names, so that nobody needs to ask for those. */
    private final List<Resource> targets = new ArrayList<>();

    /** @param found lists of healthy places that are equally near, the nearest first */
    ServiceRecords(List<List<Instance>> found) {
        Set<InetAddress> known = new HashSet<>();
        int room = PLACES_MAX;
        for (List<Instance> equals : found) {
            List<Instance> places = new ArrayList<>(equals);
            Collections.shuffle(places, ThreadLocalRandom.current()); // if some are left out, then not always the same
            add(places.subList(0, Math.min(room, places.size())), known);
            room = Math.max(0, room - places.size());
        }
    }

    /** Clients use only the lowest priority that answers (RFC 2782). So equally near places need the same one to share the load. */
    private void add(List<Instance> equals, Set<InetAddress> known) {
        Set<Resource> rank = new LinkedHashSet<>();
        for (Instance one : equals) {
            InetAddress address = one.address();
            String target = SwarmNames.target(address);
            rank.add(Resource.service(ranks.size() + 1, one.spec().port(), target));
            if (known.add(address)) {
                rank.add(Resource.address(Resource.ASKED, address));
                targets.add(Resource.address(target, address));
            }
        }
        ranks.add(List.copyOf(rank));
    }

    /** Returns the records of a type, with those that are equally near in a new order. */
    DnsReply reply(DnsRecordType type) {
        List<Resource> answers = new ArrayList<>();
        for (List<Resource> rank : ranks) {
            int from = answers.size();
            for (Resource resource : rank) {
                if (type.equals(resource.type()) || type.equals(DnsRecordType.ANY)) {
                    answers.add(resource);
                }
            }
            Collections.shuffle(answers.subList(from, answers.size()), ThreadLocalRandom.current());
        }
        return new DnsReply(DnsResponseCode.NOERROR, answers, type.equals(DnsRecordType.SRV) ? targets : List.of());
    }
}
