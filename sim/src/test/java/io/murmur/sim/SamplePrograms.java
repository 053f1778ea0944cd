package io.murmur.sim;

import io.murmur.program.Aggregate;
import io.murmur.program.Change;
import io.murmur.program.Context;
import io.murmur.program.Decision;
import io.murmur.program.Program;
import io.murmur.program.Question;
import io.murmur.program.Scope;
import io.murmur.program.Settings;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.NullMarked;

/** The programs that {@link ProgramCommandTest} simulates. */
@NullMarked
public final class SamplePrograms {
    private SamplePrograms() {}

    private static int index(Context agent) {
        return Integer.parseInt(agent.name().substring("agent-".length()));
    }

    /** Every agent reports its index. Agent 9 then writes, publishes, aggregates and asks. */
    public static final class Everything implements Program {
        private final int dissenters;

        public Everything(Settings settings) {
            dissenters = settings.integer("dissenters", 0);
        }

        @Override
        public void onStart(Context agent) {
            agent.count("starts", 1);
            agent.record("random", agent.random().nextGaussian());
            agent.watch("flag");
            agent.report("index", -1);
            agent.report("index", index(agent));
            if (index(agent) == 9) {
                agent.after("act", Duration.ofSeconds(12));
            }
        }

        @Override
        public void onTimer(Context agent, String name) {
            agent.put("flag", "on");
            agent.publish("ping", "hello");
            agent.aggregate("index");
            agent.ask("Deploy?", List.of("yes", "no"), Duration.ofSeconds(5));
        }

        @Override
        public void onEntry(Context agent, Change change) {
            agent.count(change.key() + " " + change.value(), 1);
        }

        @Override
        public void onEvent(Context agent, String name, String payload) {
            agent.count(name + " " + payload, 1);
        }

        @Override
        public void onAggregate(Context agent, Aggregate aggregate) {
            agent.count(aggregate.partial() ? "partial sum" : "sum", (long) aggregate.sum());
        }

        @Override
        public void onLeadership(Context agent, Scope scope, boolean leads) {
            agent.count("leaders " + scope, leads ? 1 : -1);
        }

        @Override
        public void onQuestion(Context agent, Question question) {
            agent.count("ballots", agent.vote(question, index(agent) < dissenters ? "no" : "yes") ? 1 : 0);
        }

        @Override
        public void onDecision(Context agent, Decision decision) {
            agent.count(decision.question().text() + " " + decision.choice(), 1);
        }
    }

    /** Counts its starts and its own ticks, and writes at random. */
    public static final class Busy implements Program {
        private int starts;

        @Override
        public void onStart(Context agent) {
            agent.record("starts of an instance", ++starts);
            agent.every("tick", Duration.ofSeconds(1));
        }

        @Override
        public void onTimer(Context agent, String name) {
            agent.count("</script>ticks", 1);
            if (agent.random().nextInt(20) == 0) {
                agent.put("last", agent.id());
            }
        }
    }

    /** Throws or hangs at some agents, one second after its start. */
    public static final class Faulty implements Program {
        private final boolean hangs;

        public Faulty(Settings settings) {
            hangs = settings.flag("hangs", false);
        }

        @Override
        public void onStart(Context agent) {
            agent.after("fail", Duration.ofSeconds(1));
        }

        @Override
        public void onTimer(Context agent, String name) {
            while (hangs && index(agent) == 17 && !Thread.interrupted()) {
                LockSupport.park();
            }
            if (!hangs && index(agent) % 10 == 7) {
                throw new IllegalStateException("broken\033[2J");
            }
        }
    }
}
