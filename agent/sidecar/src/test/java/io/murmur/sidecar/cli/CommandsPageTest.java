package io.murmur.sidecar.cli;

import io.murmur.protocol.manual.Commands;
import io.murmur.protocol.manual.Page;
import io.murmur.schema.cli.SchemaCommand;
import java.io.IOException;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

class CommandsPageTest {
    private static final Page PAGE = Page.of("docs/reference/cli.md");

    @Test
    void thePageHasTheAgentsCommands() throws IOException {
        PAGE.mustHold("the agent's commands", Commands.of(Murmur.withAllCommands()));
    }

    @Test
    void thePageHasTheRegistrysCommands() throws IOException {
        PAGE.mustHold("the registry's commands", Commands.of(new CommandLine(SchemaCommand.class)));
    }
}
