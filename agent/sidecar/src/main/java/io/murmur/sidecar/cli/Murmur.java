package io.murmur.sidecar.cli;

import io.murmur.sidecar.authority.SwarmFileException;
import io.murmur.sidecar.demo.DemoCommand;
import io.murmur.telemetry.Build;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.IVersionProvider;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ScopeType;
import picocli.CommandLine.Spec;

/** The command {@code murmur}, with all others below it. */
@Command(
        name = "murmur",
        description = "Gossip beside every workload.",
        mixinStandardHelpOptions = true,
        scope = ScopeType.INHERIT,
        versionProvider = Murmur.Version.class,
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {
            "0:done",
            "1:the answer is no, or the agent refuses",
            "2:the command or the configuration is wrong",
            "3:no agent answers"
        })
public final class Murmur implements Runnable {
    /** In the order of the help. */
    private static final List<Class<?>> COMMANDS = List.of(
            AgentCommand.class,
            MembersCommand.class,
            ForgetCommand.class,
            TagCommand.class,
            ServiceCommand.class,
            PutCommand.class,
            GetCommand.class,
            DeleteCommand.class,
            BatchCommand.class,
            ListCommand.class,
            WatchCommand.class,
            EventCommand.class,
            QueryCommand.class,
            ChooseCommand.class,
            ProofCommand.class,
            ConvergenceCommand.class,
            TreeCommand.class,
            CountCommand.class,
            LeaderCommand.class,
            LedgerCommand.class,
            LockCommand.class,
            ProposeCommand.class,
            VoteCommand.class,
            QuestionsCommand.class,
            DecisionsCommand.class,
            CancelCommand.class,
            FoundCommand.class,
            VotersCommand.class,
            EvidenceCommand.class,
            RevokeCommand.class,
            HealthCommand.class,
            PatternsCommand.class,
            ReloadCommand.class,
            KeysCommand.class,
            DoctorCommand.class,
            CompletionCommand.class,
            CaCommand.class,
            TokenCommand.class,
            VerifyCommand.class,
            VersionCommand.class,
            DemoCommand.class);

    @Spec
    private CommandSpec spec = CommandSpec.create();

    private Murmur() {}

    /** Returns this program with all its commands. */
    static CommandLine whole() {
        CommandLine line = new CommandLine(new Murmur());
        COMMANDS.forEach(command -> line.addSubcommand(name(command), command));
        return line;
    }

    /**
     * Returns this program with what a command line needs of it. To describe all commands takes longer than to run one, so where
     * the first word names a command there is no other.
     */
    private static CommandLine line(String... arguments) {
        for (Class<?> command : COMMANDS) {
            if (arguments.length > 0 && name(command).equals(arguments[0])) {
                return new CommandLine(new Murmur()).addSubcommand(arguments[0], command);
            }
        }
        return whole();
    }

    /** Returns what a command is called: the name of its class says it, without a look at its annotations. */
    static String name(Class<?> command) {
        return command.getSimpleName().replace("Command", "").toLowerCase(Locale.ROOT);
    }

    /** Runs a command line and returns its exit code. */
    public static int run(String... arguments) {
        PrintWriter out = new PrintWriter(System.out, true, StandardCharsets.UTF_8);
        PrintWriter err = new PrintWriter(System.err, true, StandardCharsets.UTF_8);
        return run(out, err, arguments);
    }

    /** Runs a command line with its own output. */
    public static int run(PrintWriter out, PrintWriter err, String... arguments) {
        try {
            Integer done = new DailyCommands(out, err).run(arguments);
            if (done != null) {
                return done;
            }
        } catch (Failure failure) {
            return failed(err, failure, failure.code());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return Failure.NO;
        }
        CommandLine line = line(arguments).setOut(out).setErr(err);
        // a word such as @file in the command that a lock runs is for that command
        line.setExpandAtFiles(arguments.length == 0 || !arguments[0].equals("lock"));
        line.setCaseInsensitiveEnumValuesAllowed(true);
        line.setExecutionExceptionHandler((exception, command, parsed) -> {
            if (exception instanceof Failure failure) {
                return failed(err, failure, failure.code());
            }
            if (exception instanceof SwarmFileException) {
                return failed(err, exception, Failure.MISUSE);
            }
            throw exception;
        });
        return line.execute(arguments);
    }

    private static int failed(PrintWriter err, Exception why, int code) {
        err.println("murmur: " + why.getMessage());
        return code;
    }

    @Override
    public void run() {
        throw new ParameterException(spec.commandLine(), "Say what to do.");
    }

    /** Returns the version of this build. */
    static final class Version implements IVersionProvider {
        @Override
        public String[] getVersion() {
            return new String[] {"murmur " + Build.VERSION};
        }
    }
}
