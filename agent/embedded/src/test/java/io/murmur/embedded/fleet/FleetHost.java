package io.murmur.embedded.fleet;

import io.murmur.embedded.StartException;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.lang.System.Logger;
import java.nio.charset.StandardCharsets;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.function.ToIntFunction;

/**
 * Runs embedded agents on request, until its input ends. Each line of input or output has words that tabs separate.
 * Times are those of {@link System#nanoTime}, which all processes of a Linux machine share.
 *
 * <pre>
 * request                            response: "done ID" and these words, or "failed ID REASON"
 * ID start NAME SETTING=VALUE...
 * ID leave NAME
 * ID crash NAME
 * ID put NAME KEY BYTES              whether the agent accepted the write, and when it began
 * ID delete NAME KEY                 whether the agent accepted the deletion
 * ID holders KEY=BYTES...            the number of agents, and how many of them have each entry
 * ID counters                        the key agreements, splits and failed probes of all running agents
 *
 * unrequested
 * state NAME ...                     an agent's state, whenever it has changed
 * sampled TIME                       all states are at least this recent
 * received NAME KEY TIME             an agent has an entry whose key starts with "timed/"
 * dead NAME MEMBER TIME              an agent has just listed a member as dead
 * </pre>
 */
public final class FleetHost {
    private static final Logger LOG = System.getLogger(FleetHost.class.getName());
    private static final long SAMPLE_MILLIS = 250;

    private final Map<String, HostedAgent> agents = new ConcurrentHashMap<>();
    private final ExecutorService starts = Executors.newSingleThreadExecutor(threads("start"));
    private final ExecutorService otherRequests = Executors.newCachedThreadPool(threads("request"));

    private FleetHost() {}

    public static void main(String[] arguments) throws IOException {
        FleetHost host = new FleetHost();
        var _ = Executors.newSingleThreadScheduledExecutor(threads("sampler"))
                .scheduleWithFixedDelay(host::sample, 0, SAMPLE_MILLIS, TimeUnit.MILLISECONDS);
        BufferedReader input = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        for (String line = input.readLine(); line != null; line = input.readLine()) {
            List<String> words = List.of(line.split("\t", -1));
            (words.get(1).equals("start") ? host.starts : host.otherRequests).execute(() -> host.respond(words));
        }
        System.exit(0);
    }

    /** The tool knows these threads by their names, and does not count them as the agents'. */
    private static ThreadFactory threads(String job) {
        return Thread.ofPlatform().daemon().name("fleet-" + job).factory();
    }

    private void respond(List<String> request) {
        try {
            print("done", request.getFirst(), execute(request.get(1), request.subList(2, request.size())));
        } catch (Exception | Error e) {
            LOG.log(Logger.Level.ERROR, "a request failed", e);
            print("failed", request.getFirst(), e.toString().replaceAll("\\s+", " "));
        }
    }

    private String execute(String command, List<String> words) throws StartException, InterruptedException {
        if (command.equals("holders")) {
            return holders(words);
        }
        if (command.equals("counters")) {
            return total(AgentCounters::keyAgreements) + "\t" + total(AgentCounters::splits) + "\t"
                    + total(AgentCounters::failedProbes);
        }
        String name = words.getFirst();
        switch (command) {
            case "start" -> start(name, words.subList(1, words.size()));
            case "leave" -> {
                agent(name).leave();
                agents.remove(name);
            }
            case "crash" -> {
                agent(name).crash();
                agents.remove(name);
            }
            case "put" -> {
                long began = System.nanoTime();
                return agent(name).put(words.get(1), Integer.parseInt(words.get(2))) + "\t" + began;
            }
            case "delete" -> {
                return Boolean.toString(agent(name).delete(words.get(1)));
            }
            default -> throw new IllegalArgumentException("there is no command " + command);
        }
        return "";
    }

    private void start(String name, List<String> settings) throws StartException, InterruptedException {
        HostedAgent agent = HostedAgent.start(
                name, settings, key -> print("received", name, key, now()), dead -> print("dead", name, dead, now()));
        agents.put(name, agent);
    }

    private HostedAgent agent(String name) {
        return Objects.requireNonNull(agents.get(name), name + " is not running");
    }

    private int total(ToIntFunction<AgentCounters> counter) {
        return agents.values().stream()
                .map(HostedAgent::counters)
                .mapToInt(counter)
                .sum();
    }

    private String holders(List<String> entries) {
        int[] holders = new int[entries.size()];
        List<HostedAgent> running = List.copyOf(agents.values());
        for (HostedAgent agent : running) {
            Set<String> held = new HashSet<>();
            agent.forEachEntry((key, bytes) -> held.add(key + "=" + bytes));
            for (int i = 0; i < holders.length; i++) {
                holders[i] += held.contains(entries.get(i)) ? 1 : 0;
            }
        }
        StringBuilder response = new StringBuilder().append(running.size());
        for (int count : holders) {
            response.append('\t').append(count);
        }
        return response.toString();
    }

    private void sample() {
        String began = now();
        try {
            agents.forEach((name, agent) -> agent.reportChange(state -> print("state", name, state)));
            print("sampled", began);
        } catch (RuntimeException e) {
            // the executor would end the sampling in silence
            LOG.log(Logger.Level.ERROR, "the agents could not be sampled", e);
        }
    }

    private static String now() {
        return Long.toString(System.nanoTime());
    }

    private static void print(String... words) {
        System.out.println(String.join("\t", words));
    }
}
