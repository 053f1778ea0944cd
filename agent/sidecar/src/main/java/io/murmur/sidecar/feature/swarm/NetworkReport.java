package io.murmur.sidecar.feature.swarm;

import io.murmur.config.ProtocolSettings;
import io.murmur.protocol.path.Paths;
import io.murmur.protocol.roster.Member;
import io.murmur.protocol.roster.Roster;
import io.murmur.sidecar.api.http.Encodings;
import io.murmur.sidecar.feature.swarm.NetworkDocuments.NetworkDocument;
import io.murmur.sidecar.feature.swarm.NetworkDocuments.SettingDocument;
import io.murmur.sidecar.feature.swarm.NetworkDocuments.ZoneDocument;
import io.murmur.sidecar.host.node.NetworkWatch;
import io.murmur.sidecar.host.node.Node;
import io.murmur.sidecar.os.transport.Addresses;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Summarises an agent's network observations. */
record NetworkReport(Node node) {
    private static final double NANOS_PER_MILLI = 1e6;

    NetworkDocument document(Paths.Report paths) {
        Roster roster = node.view().roster();
        NetworkWatch.NetworkSnapshot seen = node.network().snapshot();
        Map<String, Integer> members = new TreeMap<>();
        roster.forEach(member -> {
            if (member.status().live()) {
                members.merge(member.zone().label(), 1, Integer::sum);
            }
        });
        Map<String, List<Double>> times = new TreeMap<>();
        for (NetworkWatch.RoundTrip answered : seen.answered()) {
            Member peer = roster.find(answered.peer());
            if (peer != null) {
                times.computeIfAbsent(peer.zone().label(), _ -> new ArrayList<>())
                        .add(answered.nanos() / NANOS_PER_MILLI);
            }
        }
        List<ZoneDocument> zones = new ArrayList<>();
        members.forEach((zone, count) -> zones.add(zone(zone, count, times.getOrDefault(zone, List.of()))));
        int exchanges = seen.answered().size() + seen.unanswered();
        return new NetworkDocument(
                roster.live(),
                node.config().agent().zone(),
                zones,
                exchanges,
                loss(seen.answered().size(), exchanges),
                seen.writesPerSecond(),
                ProtocolSettings.of(node.config()).entrySet().stream()
                        .map(setting -> new SettingDocument(setting.getKey(), setting.getValue()))
                        .toList(),
                paths(paths));
    }

    private NetworkDocuments.PathsDocument paths(Paths.Report report) {
        Map<String, String> detours = new TreeMap<>();
        report.detours().forEach((peer, via) -> detours.put(Addresses.text(peer), Addresses.text(via)));
        return new NetworkDocuments.PathsDocument(
                Encodings.lower(report.reachability().kind()),
                node.address().explain(report.reachability()),
                report.clients(),
                detours,
                report.forwarded(),
                report.dropped());
    }

    private static ZoneDocument zone(String zone, int members, List<Double> times) {
        List<Double> sorted = times.stream().sorted().toList();
        return new ZoneDocument(zone, members, sorted.size(), quantile(sorted, 0.5), quantile(sorted, 0.99));
    }

    private static @Nullable Double quantile(List<Double> sorted, double share) {
        return sorted.isEmpty() ? null : sorted.get((int) Math.ceil(share * sorted.size()) - 1);
    }

    /** An exchange succeeds only if both the request and the response arrive, hence the square root. */
    private static @Nullable Double loss(int answered, int exchanges) {
        return exchanges == 0 ? null : 1 - Math.sqrt((double) answered / exchanges);
    }
}
