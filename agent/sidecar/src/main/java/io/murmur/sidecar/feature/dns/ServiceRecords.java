package io.murmur.sidecar.feature.dns;

import io.murmur.sidecar.feature.service.Instance;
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

/** The DNS records of a service, built once and reused for many queries. Not thread-safe. */
final class ServiceRecords {
    /** More instances would not fit into the largest message. */
    private static final int INSTANCES_MAX = 500;

    /** The records grouped by distance, nearest first. */
    private final List<List<ResourceRecord>> ranks = new ArrayList<>();

    /** The addresses of the SRV targets. As additional records they save the client a query. */
    private final List<ResourceRecord> targets = new ArrayList<>();

    /** @param found the healthy instances grouped by distance, nearest first */
    ServiceRecords(List<List<Instance>> found) {
        Set<InetAddress> known = new HashSet<>();
        int remaining = INSTANCES_MAX;
        for (List<Instance> equidistant : found) {
            List<Instance> instances = new ArrayList<>(equidistant);
            instances.removeIf(Instance::isRelayed);
            Collections.shuffle(instances, ThreadLocalRandom.current()); // varies which ones exceed the limit
            add(instances.subList(0, Math.min(remaining, instances.size())), known);
            remaining = Math.max(0, remaining - instances.size());
        }
    }

    /**
     * Clients use only the lowest reachable priority (RFC 2782), so equally near instances share one to spread the
     * load.
     */
    private void add(List<Instance> equidistant, Set<InetAddress> known) {
        Set<ResourceRecord> rank = new LinkedHashSet<>();
        for (Instance instance : equidistant) {
            InetAddress address = instance.address();
            String target = SwarmZone.target(address);
            if (instance.spec().port() > 0) {
                rank.add(
                        ResourceRecord.service(ranks.size() + 1, instance.spec().port(), target));
            }
            if (known.add(address)) {
                rank.add(ResourceRecord.address(ResourceRecord.QUERY_NAME, address));
                targets.add(ResourceRecord.address(target, address));
            }
        }
        ranks.add(List.copyOf(rank));
    }

    /** Returns the records of a type, shuffled within each distance. */
    DnsReply reply(DnsRecordType type) {
        List<ResourceRecord> answers = new ArrayList<>();
        for (List<ResourceRecord> rank : ranks) {
            int from = answers.size();
            for (ResourceRecord resource : rank) {
                if (type.equals(resource.type()) || type.equals(DnsRecordType.ANY)) {
                    answers.add(resource);
                }
            }
            Collections.shuffle(answers.subList(from, answers.size()), ThreadLocalRandom.current());
        }
        return new DnsReply(DnsResponseCode.NOERROR, answers, type.equals(DnsRecordType.SRV) ? targets : List.of());
    }
}
