package io.murmur.hierarchical.tree.spread;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.hierarchical.testing.GrownTree;
import io.murmur.hierarchical.tree.model.Descriptor;
import io.murmur.protocol.agent.Outcome;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.testing.Datagram;
import io.murmur.protocol.testing.Swarm;
import io.murmur.protocol.wire.Bytes;
import io.murmur.protocol.wire.Message;
import java.util.List;
import java.util.function.IntPredicate;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A group whose nodes, including its leader, pass on no entry. */
class WithholdingScenarioTest {
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void entriesEnterAndLeaveThroughItsOtherMembers(boolean writerIsInside) {
        GrownTree tree = new GrownTree(30, 24, 1).settle();
        Swarm swarm = tree.swarm;
        int leader = tree.leading(1).getFirst();
        Descriptor group = tree.hierarchy(leader).tree().chain().getFirst();
        IntPredicate lies = agent -> group.numberOf(Swarm.member(agent).id()) >= 0;
        swarm.rewriting((from, _, bytes) -> lies.test(from) ? withoutEntries(bytes) : bytes);
        List<Integer> honest = tree.agents(lies.negate());
        int writer = honest.stream()
                .filter(agent -> (swarm.group(agent) == group.group()) == writerIsInside)
                .findFirst()
                .orElseThrow();

        Entry entry = ((Outcome.Written) swarm.put(writer, "key", "value")).entry();
        assertTrue(swarm.until(
                () -> honest.stream()
                        .allMatch(
                                agent -> entry.equals(swarm.agent(agent).state().get(entry.key()))),
                15 * Swarm.SECOND));
    }

    private static Bytes withoutEntries(Bytes datagram) {
        return Datagram.decoded(datagram).messages().stream().anyMatch(Message.Push.class::isInstance)
                ? Bytes.NONE
                : datagram;
    }
}
