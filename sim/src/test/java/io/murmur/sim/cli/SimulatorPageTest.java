package io.murmur.sim.cli;

import io.murmur.protocol.manual.Commands;
import io.murmur.protocol.manual.Page;
import java.io.IOException;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

class SimulatorPageTest {
    @Test
    void thePageHasTheSimulatorsCommands() throws IOException {
        Page.of("docs/reference/cli.md")
                .mustHold("the simulator's commands", Commands.of(new CommandLine(SimCommand.class)));
    }
}
