package io.murmur.sidecar.host.node;

import io.murmur.sidecar.os.health.Trouble;
import org.jspecify.annotations.Nullable;

/** Raises {@link Trouble#INCOMPLETE} as soon as the agent's view {@linkplain View#isIncomplete says so}. */
public final class IncompleteTrouble implements Observer {
    public static final String REMEDY =
            "give this agent more heap or higher limits, or delete entries at an agent that is ready";

    private @Nullable Node node;
    private Runnable onRaised = () -> {};
    private boolean raised;

    /** Starts observing a node. The listener runs whenever the trouble is raised, and must not block. */
    public synchronized void start(Node started, Runnable listener) {
        node = started;
        onRaised = listener;
        viewPublished();
    }

    @Override
    public synchronized void viewPublished() {
        if (node == null || node.view().isIncomplete() == raised) {
            return;
        }
        raised = !raised;
        if (raised) {
            node.troubles()
                    .raise(
                            Trouble.INCOMPLETE,
                            "the agent lacks entries that did not fit, so it is unready and rejects reads; " + REMEDY);
            onRaised.run();
        } else {
            node.troubles().clear(Trouble.INCOMPLETE, "the agent has its peers' entries again");
        }
    }
}
