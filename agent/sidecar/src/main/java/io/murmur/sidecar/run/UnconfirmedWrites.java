package io.murmur.sidecar.run;

import io.murmur.config.Config;
import io.murmur.config.text.Formats;
import io.murmur.protocol.handover.HandedOver;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.OwnedName;
import io.murmur.sidecar.api.http.Encodings;
import io.murmur.sidecar.feature.kv.DiscardedDocuments;
import io.murmur.sidecar.feature.kv.Entries;
import io.murmur.sidecar.host.node.Node;
import java.lang.System.Logger;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/** Reports the writes that a stopped agent could not hand over. */
final class UnconfirmedWrites {
    private static final Logger LOG = System.getLogger("io.murmur.sidecar.run.Handover");
    private static final int NAMES_MAX = 10;
    private static final String REVOCATION = OwnedName.RESERVED + "revocation/";

    private UnconfirmedWrites() {}

    /** Says why a stop takes long, and returns whether it does. Blocks until it knows. */
    static boolean announceWait(Node node, CompletableFuture<?> leaving) {
        long quietNanos = node.config().agent().leave().nanos() + TimeUnit.SECONDS.toNanos(1);
        leaving.handle((_, _) -> true)
                .completeOnTimeout(false, quietNanos, TimeUnit.NANOSECONDS)
                .join();
        if (leaving.isDone() || node.hasHandedOver()) {
            return false;
        }
        LOG.log(
                Logger.Level.INFO,
                "waiting for a peer to confirm this agent's data, at most for api.drain: "
                        + node.config().api().drain());
        return true;
    }

    /** Logs them, and returns whether there are any that a peer should have taken. */
    static boolean report(HandedOver handover, Config config) {
        List<String> names = handover.atRisk().stream()
                .filter(entry -> Entries.isOfApplication(entry) || name(entry).startsWith(REVOCATION))
                .map(UnconfirmedWrites::name)
                .distinct()
                .sorted()
                .toList();
        boolean keepsState = config.store().keepsState();
        if (names.isEmpty() || (!handover.failed() && keepsState)) {
            return false;
        }
        String keys = Formats.count(names.size(), "key") + " ("
                + names.stream().limit(NAMES_MAX).collect(Collectors.joining(", "))
                + (names.size() > NAMES_MAX ? ", ...)" : ")");
        if (!handover.failed()) {
            LOG.log(Logger.Level.INFO, "no peer remains to take " + keys + ", and this agent keeps no data");
            return false;
        }
        String unconfirmed =
                "no peer has confirmed " + keys + ", which may exist only at this agent: " + why(handover.obstacle());
        if (!keepsState) {
            LOG.log(Logger.Level.ERROR, unconfirmed + ". This agent keeps no data, so write again what is missing");
        } else {
            LOG.log(
                    Logger.Level.WARNING,
                    unconfirmed + ". Keep " + config.store().dataDir() + ", and start the agent again");
        }
        return true;
    }

    private static String why(HandedOver.Obstacle obstacle) {
        return switch (obstacle) {
            case NONE, PEERS_LEFT -> "its peers have left too";
            case UNREACHABLE -> "its peers are dead or unreachable";
            case FULL -> "its peers have no room, or cannot save";
            case DEADLINE -> "the transfer did not finish in time";
        };
    }

    /** Handles an agent that did not finish its handover. Returns whether writes may be unconfirmed. */
    static boolean reportUnknown(Node node) {
        if (!node.running() || !node.view().hasPeers()) {
            return false;
        }
        LOG.log(Logger.Level.WARNING, "the agent has stalled, so its last writes may exist only here");
        return true;
    }

    private static String name(Entry entry) {
        return Encodings.displayText(DiscardedDocuments.nameOf(entry));
    }
}
