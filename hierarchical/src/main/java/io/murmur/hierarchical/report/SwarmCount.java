package io.murmur.hierarchical.report;

import io.murmur.hierarchical.TimerKinds;
import io.murmur.hierarchical.group.Census;
import io.murmur.hierarchical.group.HierarchySettings;
import io.murmur.hierarchical.group.LocalGroup;
import io.murmur.hierarchical.group.LocalGroups;
import io.murmur.hierarchical.group.RateLimit;
import io.murmur.hierarchical.group.TreeEvent;
import io.murmur.hierarchical.tree.Contact;
import io.murmur.hierarchical.tree.Descriptor;
import io.murmur.hierarchical.tree.Summary;
import io.murmur.hierarchical.wire.TreeCodec;
import io.murmur.hierarchical.wire.TreeMessage;
import io.murmur.protocol.host.AgentContext;
import io.murmur.protocol.host.Reply;
import io.murmur.protocol.host.Timer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Counts the agents of the swarm. Reports carry sums up the tree (Tiny Aggregation, Madden et al. 2002), so leaders
 * have them at hand. A question costs two datagrams, however large the swarm is: to the leader of the highest unit, and
 * back. An agent that is asked and does not lead that unit names the leader. If no node of the unit answers, the agent
 * asks the leaders below it, down to that of its own group.
 */
public final class SwarmCount {
    /** Questions that one agent may have open at a time. */
    static final int OPEN_MAX = 16;
    /** Attempts at the highest unit before lower ones are asked. Every other attempt goes to its leader. */
    private static final int ATTEMPTS = 3;
    /** Agents that one question is sent to at most. */
    private static final int ASKED_MAX = 16;
    /** Questions that are answered in one interval. An agent without an answer asks again. */
    private static final int ANSWERS_MAX = 8;

    private static final long NUMBER_MASK = 0xFFFF_FFFFL;

    private final AgentContext local;
    private final HierarchySettings settings;
    private final LocalGroups groups;
    private final Summaries summaries;
    private Map<Integer, Question> open = Collections.emptyMap();
    private final RateLimit answers;

    /** A question that waits for its answer. */
    private static final class Question {
        private final List<Long> asked = new ArrayList<>(ATTEMPTS);
        private int attempts;
        private @Nullable Census best;

        void keep(Census census) {
            best = best == null || census.beats(best) ? census : best;
        }
    }

    /** The questions of one agent. */
    public SwarmCount(AgentContext local, HierarchySettings settings, LocalGroups groups, Summaries summaries) {
        this.local = local;
        this.settings = settings;
        this.groups = groups;
        this.summaries = summaries;
        this.answers = new RateLimit(local, settings.intervalNanos(), ANSWERS_MAX);
    }

    // --- asking ----------------------------------------------------------------------------------------------------

    /**
     * Asks how many agents there are. The answer is observed under the number that is returned, as {@link
     * TreeEvent.Counted} or {@link TreeEvent.Uncounted}. Returns 0 and asks nobody if too many questions are open.
     */
    public int ask() {
        if (open.size() >= OPEN_MAX) {
            return 0;
        }
        if (open.isEmpty()) {
            open = new LinkedHashMap<>();
        }
        int number;
        do {
            number = (int) (local.random().nextLong() >>> Integer.SIZE);
        } while (number == 0 || open.containsKey(number));
        open.put(number, new Question());
        plan(number, 0);
        return number;
    }

    private void plan(int number, long delayNanos) {
        local.schedule(delayNanos, Timer.token(TimerKinds.COUNT, number & NUMBER_MASK));
    }

    /** Asks one more agent, or closes the question with what is known. */
    public void fire(long turn) {
        int number = (int) turn;
        Question question = open.get(number);
        if (question == null) {
            return; // answered
        }
        Census own = own();
        if (own != null && take(number, question, own)) {
            return;
        }
        int top = groups.tree().top();
        int level = Math.min(top, top + ATTEMPTS - 1 - question.attempts);
        if (level < 0 || (question.best != null && question.best.reach() > level)) {
            close(number, question.best);
            return;
        }
        Contact node = node(level, question.attempts++ % 2 == 0 || level < top);
        if (node != null) {
            ask(number, question, node);
        }
        plan(number, settings.formation().reportNanos() / 2);
    }

    private void ask(int number, Question question, Contact node) {
        question.asked.add(node.id());
        local.send(node.address(), TreeCodec.wrap(new TreeMessage.Count(number)));
    }

    /** Returns the agent to ask at a level: the unit's leader, or any of its nodes. Null if there is no other agent. */
    private @Nullable Contact node(int level, boolean leader) {
        LocalGroup membership = groups.at(level);
        Contact known = membership == null || !leader ? null : membership.leader();
        if (known != null) {
            return known;
        }
        Descriptor unit = groups.tree().unit(level);
        List<Contact> others = unit == null
                ? List.of()
                : unit.nodes().stream().filter(node -> node.id() != local.id()).toList();
        if (others.isEmpty()) {
            return null;
        }
        return others.get(leader ? 0 : local.random().nextInt(others.size()));
    }

    /** Takes a census. Returns whether it covers the whole swarm and so ends the question. */
    private boolean take(int number, Question question, Census census) {
        question.keep(census);
        if (!census.partial()) {
            close(number, census);
        }
        return !census.partial();
    }

    private void close(int number, @Nullable Census census) {
        open.remove(number);
        local.observe(census == null ? new TreeEvent.Uncounted(number) : new TreeEvent.Counted(number, census));
    }

    /** Takes an answer. */
    public void receive(TreeMessage.Counted counted, long from) {
        Question question = open.get(counted.number());
        Summary summary = counted.summary();
        boolean addsUp = counted.reach() <= counted.height() && summary.groups() >= 1 && summary.live() >= 1;
        if (question == null || !question.asked.contains(from)) {
            local.observe(new TreeEvent.Refused(from, TreeEvent.Reason.UNASKED));
        } else if (!addsUp) {
            local.observe(new TreeEvent.Refused(from, TreeEvent.Reason.DOES_NOT_ADD_UP));
        } else {
            int height = Math.max(counted.height(), groups.tree().top());
            Summary taken = summary.by(local.nowMillis());
            take(counted.number(), question, new Census(height, counted.reach(), taken));
        }
    }

    /** Asks the leader that an answer names. */
    public void receive(TreeMessage.Pointer pointer, long from) {
        Question question = open.get(pointer.number());
        if (question == null || !question.asked.contains(from)) {
            local.observe(new TreeEvent.Refused(from, TreeEvent.Reason.UNASKED));
        } else if (pointer.leader().id() != local.id()
                && !question.asked.contains(pointer.leader().id())
                && question.asked.size() < ASKED_MAX) {
            ask(pointer.number(), question, pointer.leader());
        }
    }

    // --- answering -------------------------------------------------------------------------------------------------

    /**
     * Answers a count request. An acting leader sends its totals; an agent that follows a leader in its highest group
     * also names that leader.
     */
    public void answer(TreeMessage.Count count, Reply reply) {
        if (!answers.take()) {
            return;
        }
        Census own = own();
        LocalGroup highest = groups.at(groups.highest());
        Contact leader = highest == null ? null : highest.leader();
        if (leader != null) {
            reply.say(TreeCodec.wrap(new TreeMessage.Pointer(count.number(), leader)));
        }
        if (own != null) {
            TreeMessage answer = new TreeMessage.Counted(count.number(), own.height(), own.reach(), own.summary());
            reply.say(TreeCodec.wrap(answer));
        }
    }

    /** Returns the census of the highest group that this agent may act as leader of, or null if there is none. */
    private @Nullable Census own() {
        int level = 0;
        for (LocalGroup membership = groups.at(0);
                membership != null && membership.acts();
                membership = groups.at(level)) {
            level++;
        }
        return level == 0
                ? null
                : new Census(Math.max(level - 1, groups.tree().top()), level - 1, summaries.of(level - 1));
    }
}
