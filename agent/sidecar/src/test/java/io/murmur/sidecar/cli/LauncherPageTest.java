package io.murmur.sidecar.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.protocol.manual.Page;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Generates the launcher's commands and help, which it must know without starting a JVM. */
class LauncherPageTest {
    private static final int WIDTH = 80;

    /**
     * What a small swarm needs comes first. An indented line has commands, and then their purpose. It has nothing that
     * a shell expands.
     */
    private static final String BY_TASK = """
            Start a swarm
              init invite join        Create a secure swarm, make a token, or join with it
              members count           List or count the members
              doctor health version   Check an agent and its swarm
              demo                    Watch five agents share a write, and prove it
              dev                     Run a local swarm to develop against
              agent                   Run an agent from a configuration
            Work together
              get put delete batch    Read, write and delete entries
              list watch              List entries, or follow their changes
              lock ledger             Take a lock, or use linearizable keys
              call query event        Call one agent, ask many, or notify all
              jobs                    List the jobs of teams, or stop them
              tag service choose      Describe agents and services, and find them
              counter set map         Change values that merge concurrent writes
              max min                 Keep the highest or lowest number
              report aggregate        Add up a number that every agent reports
            Operate
              export import           Copy the state to and from a file
              capacity reload         Set the swarm's capacity, or apply new settings
              forget discarded        Forget dead members, or restore discarded values
              trace                   Show a request's way through the swarm
              completion              Print a script for completion in a shell
            Secure
              revoke expel            Revoke an agent, or also change the swarm key
              keys token              Rotate the swarm key, or create an API token
              ca delegate request     Use the authority, add issuers, request passports
            Vote and prove
              propose vote cancel     Ask the voters a question, answer or cancel it
              questions decisions     List open questions, or results
              voters found census     Manage the voters, or let every agent vote
              attestation             Manage the post-quantum keys of the voters
              proof evidence          Prove an entry's value, or that a voter lied
              verify                  Check a proof or a certificate offline
              revocations             Save the list of revoked agents, for verify
            Study a large swarm
              tree leader             Show the groups, or the leaders
              convergence patterns    Show how far the agents agree, and how they behave
              sim                     Simulate a swarm of up to millions of agents""";

    private final List<String> commands = Stream.concat(
                    Murmur.withAllCommands().getSubcommands().keySet().stream(), Stream.of("sim"))
            .toList();

    @Test
    void theLauncherHasTheProgramsCommands() throws IOException {
        Page.of("agent/distribution/src/main/launcher/commands.sh").mustBe("""
                # shellcheck shell=sh disable=SC2034
                # %s
                commands='%s'
                help="%s

                Usage: murmur <command> [options]

                %s"
                """.formatted(
                        Page.origin("`LauncherPageTest`"), String.join(" ", commands), wrap(Murmur.HEADLINE), BY_TASK));
    }

    @Test
    void theHelpExplainsEveryCommandOnceInTheOrderOfTheManual() {
        List<String> explained = BY_TASK.lines()
                .filter(line -> line.startsWith(" "))
                .flatMap(line -> Stream.of(line.strip().split(" ", -1)).takeWhile(word -> word.matches("[a-z]+")))
                .toList();
        assertEquals(commands, explained);
        BY_TASK.lines().forEach(line -> assertTrue(line.length() <= WIDTH, line));
    }

    @Test
    void theReadmesHaveTheHeadlineOfTheHelp() throws IOException {
        for (String page : List.of("README.md", "docs/README.md", "agent/README.md")) {
            assertTrue(Files.readString(Page.root().resolve(page)).contains(Murmur.HEADLINE), page);
        }
    }

    private static String wrap(String text) {
        return text.replaceFirst("(.{1," + WIDTH + "}) ", "$1\n");
    }
}
