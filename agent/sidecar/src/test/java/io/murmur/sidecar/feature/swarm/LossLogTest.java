package io.murmur.sidecar.feature.swarm;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.murmur.hierarchical.tree.model.MissingGroup;
import java.text.MessageFormat;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class LossLogTest {
    private final LossLog log = new LossLog();

    private List<String> lines(long... lost) {
        return log
                .update(LongStream.of(lost)
                        .mapToObj(group -> new MissingGroup(group, 1))
                        .toList())
                .stream()
                .map(line -> MessageFormat.format(line.template(), line.group()))
                .toList();
    }

    @Test
    void everyLossAndReturnBetweenTheFirstAndTheLastHasOneLine() {
        assertEquals(List.of(), lines(1));
        assertEquals(List.of("group 0000000000000002 is lost too"), lines(1, 2));
        assertEquals(List.of(), lines(1, 2));
        assertEquals(List.of("group 0000000000000001 is no longer lost"), lines(2));
        assertEquals(List.of(), lines());
    }

    @Test
    void namesTheGroupsThatTheTroubleOmits() {
        assertEquals(List.of("group 0000000000000004 is lost too"), lines(1, 2, 3, 4));
        assertEquals(4, lines().size());
    }
}
