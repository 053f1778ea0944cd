package io.murmur.sidecar.feature.enrol;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.sidecar.cli.base.Failure;
import io.murmur.sidecar.feature.enrol.AdmissionWorld.Agent;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.Tag;
import net.jqwik.api.statistics.Statistics;

/** Random histories of a swarm, against a model of who must be in and who must be out. */
class AdmissionProperties {
    enum Action {
        INVITE,
        JOIN,
        CLONE,
        DELEGATE,
        LOSE,
        FORGET,
        RETURN,
        LATE_LOG,
        LAPSE,
        RETIRE,
        EXPEL,
        JOB,
        FORK,
        ROTATE
    }

    /** The numbers choose among the agents or tokens that fit, and among the issuers. */
    record Step(Action action, int whom, int where) {}

    @Provide
    Arbitrary<List<Step>> histories() {
        Arbitrary<Action> actions = Arbitraries.oneOf(
                Arbitraries.of(Action.class),
                Arbitraries.of(Action.class),
                Arbitraries.of(Action.JOIN, Action.CLONE, Action.DELEGATE, Action.LOSE, Action.FORK));
        Arbitrary<Integer> choice = Arbitraries.integers().between(0, 11);
        return Combinators.combine(actions, choice, choice)
                .as(Step::new)
                .list()
                .ofMinSize(25)
                .ofMaxSize(45);
    }

    @Property(tries = 40)
    void noExpelledMachineIsAdmittedAndNoOtherIsShutOut(@ForAll("histories") List<Step> steps) throws IOException {
        int logMax = steps.getFirst().whom % 3 == 1 ? 3 : Integer.MAX_VALUE;
        try (AdmissionWorld world = new AdmissionWorld(logMax)) {
            Model model = new Model(world);
            // most faults need a second issuer
            List<Step> all = new ArrayList<>(steps);
            all.addAll(
                    0,
                    Stream.of(Action.JOIN, Action.DELEGATE, Action.JOIN)
                            .map(each -> new Step(each, 0, 0))
                            .toList());
            for (Step step : all) {
                model.take(step);
                world.gossip();
            }
            model.rotate(world.agents(Agent::admits).getLast());
            model.check();
        }
    }

    @Property(tries = 2_000)
    @Tag("campaign")
    void inManyHistories(@ForAll("histories") List<Step> steps) throws IOException {
        noExpelledMachineIsAdmittedAndNoOtherIsShutOut(steps);
    }

    private static final class Model {
        private final AdmissionWorld world;

        /** The tokens of successful expulsions. Their agents are out, except those that stayed. */
        private final Set<JoinToken> ended = new HashSet<>();

        private final Set<Agent> stayed = new HashSet<>();

        /** The named agents of any expulsion, the absent ones of a successful one, and retired issuers. */
        private final Set<Agent> out = new HashSet<>();

        /** The absent agents of a failed expulsion's token, for which nothing is promised. */
        private final Set<Agent> doubtful = new HashSet<>();

        Model(AdmissionWorld world) {
            this.world = world;
        }

        private static <T> T pick(List<T> all, int choice) {
            return all.get(choice % all.size());
        }

        void take(Step step) throws IOException {
            Agent at = pick(world.agents(Agent::admits), step.where);
            List<Agent> fit = world.agents(each -> switch (step.action) {
                case INVITE, JOIN, JOB, ROTATE -> true;
                case FORK -> each.admits() && !each.equals(at);
                case CLONE, EXPEL -> each.token != null;
                case DELEGATE -> each.live && !each.retired && !each.admits();
                case LOSE -> each.live && !each.equals(at) && (each.issuer != null || step.where % 3 == 0);
                case FORGET, RETURN -> !each.live;
                case LATE_LOG -> each.retired;
                case LAPSE, RETIRE -> each.issuer != null && !each.retired && !each.equals(at);
            });
            if (fit.isEmpty()) {
                return;
            }
            Agent agent = pick(fit, step.whom);
            switch (step.action) {
                case INVITE -> world.invite(at, step.whom % 2 == 0);
                case JOIN -> world.enrol(pick(world.tokens, step.whom), "name-" + step.whom, at, true);
                case CLONE ->
                    world.enrol(
                            Objects.requireNonNull(agent.token),
                            "spare",
                            pick(world.agents(each -> each.issuer != null), step.where),
                            false);
                case DELEGATE -> world.delegate(agent, 365);
                case LOSE -> agent.live = false;
                case FORGET -> agent.member = false;
                case RETURN -> world.restart(agent, at);
                case LATE_LOG -> world.publishLog(agent);
                case LAPSE -> world.lapse(agent);
                case RETIRE -> retire(agent, at);
                case EXPEL -> expel(agent, at);
                case JOB -> assertNull(world.renewal(world.enrolJob(at), at), "an ephemeral passport earns no keys");
                case FORK -> world.fork(agent, at, step.whom % 2 == 0);
                case ROTATE -> rotate(at);
            }
        }

        void rotate(Agent at) {
            Set<String> former = new HashSet<>();
            world.agents(_ -> true).forEach(each -> former.addAll(each.ring().encoded()));
            assertTrue(world.rotate(at), "a rotation finishes");
            assertEquals(1, at.ring().encoded().size());
            assertFalse(former.contains(at.ring().encoded().getFirst()), "the key is new");
            world.agents(each -> each.live).forEach(each -> assertEquals(at.ring(), each.ring(), each.name));
        }

        private void retire(Agent issuer, Agent at) throws IOException {
            world.retire(issuer, at);
            out.add(issuer);
        }

        private void expel(Agent agent, Agent at) throws IOException {
            List<Agent> namesakes = world.agents(each -> each.name.equals(agent.name) && (each.member || each.logged));
            if (namesakes.size() != 1) {
                assertThrows(Failure.class, () -> world.expel(agent.name, at));
            }
            String word = namesakes.equals(List.of(agent)) ? agent.name : agent.id();
            if (agent.issuer != null || !namesakes.contains(agent)) {
                assertThrows(Failure.class, () -> world.expel(word, at));
                return;
            }
            boolean succeeded = attempt(agent, word, at);
            if (!succeeded && agent.logged && !world.isIncomplete(Objects.requireNonNull(agent.token))) {
                for (Agent issuer : world.agents(each -> each.issuer != null && !each.admits() && !each.retired)) {
                    retire(issuer, at);
                }
                world.gossip();
                assertTrue(attempt(agent, word, at), "the remedy works");
            }
            Statistics.collect(
                    succeeded ? "expelled at once" : agent.logged ? "expelled after a retirement" : "not logged");
            check();
        }

        private boolean attempt(Agent agent, String word, Agent at) throws IOException {
            List<Agent> same = world.agents(each -> Objects.equals(each.token, agent.token));
            List<Agent> absent = same.stream()
                    .filter(each -> !each.live && each.issuer == null)
                    .toList();
            boolean succeeded = world.expel(word, at);
            out.add(agent);
            (succeeded ? out : doubtful).addAll(absent);
            if (succeeded) {
                ended.add(Objects.requireNonNull(agent.token));
                stayed.addAll(same);
            }
            return succeeded;
        }

        void check() {
            for (Agent at : world.agents(Agent::admits)) {
                ended.forEach(token -> assertFalse(world.redeems(token, at), "an expelled machine's token"));
                for (Agent agent : world.agents(_ -> true)) {
                    boolean isOut = out.contains(agent)
                            || agent.isUnseen()
                            || (ended.contains(agent.token) && !stayed.contains(agent));
                    if (isOut || !doubtful.contains(agent)) {
                        assertEquals(!isOut, world.renewal(agent, at) != null, agent.name + " gets the keys");
                    }
                }
            }
        }
    }
}
