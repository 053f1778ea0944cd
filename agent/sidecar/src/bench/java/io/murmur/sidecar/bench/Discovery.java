package io.murmur.sidecar.bench;

import io.murmur.config.Config.Signatures;
import io.murmur.config.ServiceSpec;
import io.murmur.config.text.ConfigException;
import io.murmur.sidecar.feature.application.Applications;
import io.murmur.sidecar.feature.service.Catalogue;
import io.murmur.sidecar.feature.service.RegistrationException;
import io.murmur.sidecar.feature.service.Registrations;
import io.murmur.sidecar.feature.service.Services;
import io.murmur.sidecar.feature.service.Services.Search;
import io.murmur.sidecar.host.node.Node;
import io.murmur.telemetry.FeatureSignals;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.IntPredicate;

/**
 * Registers services in an idle swarm, then kills their agents. Measures how long each service takes to appear on all
 * other agents, and to disappear.
 */
final class Discovery {
    private static final int WARM_UP_RUNS = 40;
    private static final Random RANDOM = new Random(13);
    private static final Search ANY = new Search(List.of(), false, false, 1);

    private final List<Catalogue> catalogues = new ArrayList<>();
    private final List<Registrations> registrations = new ArrayList<>();
    private final Millis found = new Millis();
    private final Millis gone = new Millis();

    void measure(int agents, int runs) throws InterruptedException, ConfigException, RegistrationException {
        for (int i = 0; i < agents; i++) {
            catalogues.add(new Catalogue());
        }
        try (Swarm swarm = Swarm.quiet(agents, Signatures.ED25519, i -> List.of(catalogues.get(i)))) {
            List<Services> services = new ArrayList<>();
            for (int i = 0; i < agents; i++) {
                registrations.add(new Registrations(
                        swarm.nodes().get(i),
                        catalogues.get(i),
                        new Applications(swarm.nodes().get(i)),
                        FeatureSignals.NONE));
                services.add(new Services(swarm.nodes().get(i), catalogues.get(i)));
            }
            for (int run = 0; run < WARM_UP_RUNS; run++) {
                Swarm.pause(Swarm.SECOND / 2);
                register(swarm, services, agents - 1 - run % agents, "warm-" + run, new Millis());
            }
            for (int run = 0; run < runs; run++) {
                Swarm.pause(3 * Swarm.SECOND + RANDOM.nextInt(1_500) * 1_000_000L);
                register(swarm, services, run, "web-" + run, found);
            }
            for (int run = 0; run < runs; run++) {
                Swarm.pause(3 * Swarm.SECOND + RANDOM.nextInt(1_000) * 1_000_000L);
                String name = "web-" + run;
                Node victim = swarm.nodes().get(run);
                long start = System.nanoTime();
                victim.kill();
                await(swarm, start, gone, i -> services.get(i).find(name, ANY).isEmpty());
            }
        }
        System.out.printf("services: %d agents, one found by all: %s%n", agents, found);
        System.out.printf("services: %d agents, a dead one found by none: %s%n", agents, gone);
    }

    private void register(Swarm swarm, List<Services> services, int agent, String name, Millis times)
            throws ConfigException, RegistrationException {
        ServiceSpec service = ServiceSpec.read(name, "{port: 80, address: 127.0.0.1}");
        long start = System.nanoTime();
        registrations.get(agent).register(service).join();
        await(swarm, start, times, i -> !services.get(i).find(name, ANY).isEmpty());
    }

    /** Polls each agent only until it passes, because the lookups compete with the agents for CPU. */
    private static void await(Swarm swarm, long start, Millis times, IntPredicate shown) {
        List<Node> nodes = swarm.nodes();
        int[] next = {0};
        boolean all = Swarm.await(30 * Swarm.SECOND, () -> {
            while (next[0] < nodes.size() && (!nodes.get(next[0]).running() || shown.test(next[0]))) {
                next[0]++;
            }
            return next[0] == nodes.size();
        });
        times.add(System.nanoTime() - start);
        if (!all) {
            System.out.println("services: NOT IN TIME");
        }
    }
}
