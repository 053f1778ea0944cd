package io.murmur.embedded.fleet;

import io.murmur.embedded.EmbeddedAgent;
import io.murmur.embedded.Health;
import io.murmur.embedded.StartException;
import io.murmur.hierarchical.agent.TreeView;
import io.murmur.program.Change;
import io.murmur.program.Context;
import io.murmur.program.Program;
import io.murmur.protocol.roster.Status;
import io.murmur.protocol.state.Scope;
import io.murmur.sidecar.host.node.Node;
import io.murmur.sidecar.host.node.View;
import io.murmur.sidecar.run.Sidecar;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.ObjIntConsumer;

/**
 * One agent of a fleet. It starts, writes and leaves through the public API. That API can neither crash an agent nor
 * show its groups, so the rest uses its node. Reading the node's snapshot wakes no thread of the agent.
 */
final class HostedAgent {
    private final EmbeddedAgent agent;
    private final Node node;
    private final AgentCounters counters;

    /** Confined to the sampling thread. */
    private String reported = "";

    private HostedAgent(EmbeddedAgent agent, Consumer<String> onDead) {
        this.agent = agent;
        node = ((Sidecar) Fields.get(agent, "sidecar")).node();
        counters = AgentCounters.attachTo(node, onDead);
    }

    /**
     * Starts an agent, which passes each key below {@code timed/} to {@code onTimed} when it arrives, and the name of each
     * member that it lists as dead to {@code onDead}.
     */
    static HostedAgent start(String name, List<String> settings, Consumer<String> onTimed, Consumer<String> onDead)
            throws StartException, InterruptedException {
        EmbeddedAgent.Builder builder = EmbeddedAgent.builder().name(name);
        for (String setting : settings) {
            String[] pair = setting.split("=", 2);
            builder = builder.set(pair[0], pair[1]);
        }
        Program watch = new Program() {
            @Override
            public void onStart(Context context) {
                context.watch("timed/");
            }

            @Override
            public void onEntry(Context context, Change change) {
                onTimed.accept(change.key());
            }
        };
        return new HostedAgent(builder.program(watch).start(), onDead);
    }

    boolean put(String key, int bytes) throws InterruptedException {
        // Equal values could share their storage or their datagrams.
        String value = key.repeat(bytes / key.length() + 1).substring(0, bytes);
        return agent.call(context -> context.put(key, value));
    }

    boolean delete(String key) throws InterruptedException {
        return agent.call(context -> context.delete(key));
    }

    AgentCounters counters() {
        return counters;
    }

    void leave() {
        agent.close();
    }

    void crash() {
        node.kill();
        agent.close();
    }

    /** Passes the key and the value's length of each entry of the swarm. */
    void forEachEntry(ObjIntConsumer<String> action) {
        node.view().state().forEach(Scope.SWARM, entry -> action.accept(entry.keyText(), entry.valueLength()));
    }

    void reportChange(Consumer<String> report) {
        String state = state();
        if (!state.equals(reported)) {
            reported = state;
            report.accept(state);
        }
    }

    /** Returns the fields of {@code AgentState} in the tool's {@code health.py}. */
    private String state() {
        Health health = agent.health();
        View view = node.view();
        TreeView tree = Objects.requireNonNull(view.tree(), "a fleet is a tree");
        List<String> groups = new ArrayList<>();
        List<String> leads = new ArrayList<>();
        boolean isLed = !tree.memberships().isEmpty() && !tree.cutOff();
        for (TreeView.GroupView group : tree.memberships()) {
            groups.add(name(group.level(), group.group()));
            if (group.holdsLease(node.nowNanos())) {
                leads.add(groups.getLast());
            }
            isLed &= group.led();
        }
        return String.join(
                "\t",
                "ready=" + health.ready(),
                "led=" + isLed,
                "top=" + name(tree.leader().level(), tree.leader().group()),
                "groups=" + String.join(",", groups),
                "leads=" + String.join(",", leads),
                "members=" + health.members(),
                "lost=" + tree.lost().size(),
                "troubles=" + String.join(",", new TreeSet<>(health.troubles().keySet())),
                "dead=" + String.join(",", dead(view)));
    }

    private static List<String> dead(View view) {
        List<String> names = new ArrayList<>();
        if (view.roster().dead() > 0) {
            view.roster().forEach(member -> {
                if (member.status() == Status.DEAD) {
                    names.add(member.name());
                }
            });
        }
        return names;
    }

    private static String name(int level, long group) {
        return level + ":" + HexFormat.of().toHexDigits(group);
    }
}
