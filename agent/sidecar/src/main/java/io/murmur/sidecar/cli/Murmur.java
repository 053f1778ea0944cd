package io.murmur.sidecar.cli;

import io.murmur.bls.BlsUnavailableException;
import io.murmur.config.ProcessText;
import io.murmur.sidecar.api.http.JsonException;
import io.murmur.sidecar.cli.admin.AgentCommand;
import io.murmur.sidecar.cli.admin.CapacityCommand;
import io.murmur.sidecar.cli.admin.DiscardedCommand;
import io.murmur.sidecar.cli.admin.DoctorCommand;
import io.murmur.sidecar.cli.admin.ExpelCommand;
import io.murmur.sidecar.cli.admin.HealthCommand;
import io.murmur.sidecar.cli.admin.KeysCommand;
import io.murmur.sidecar.cli.admin.ReloadCommand;
import io.murmur.sidecar.cli.admin.TokenCommand;
import io.murmur.sidecar.cli.admin.VersionCommand;
import io.murmur.sidecar.cli.aggregate.AggregateCommand;
import io.murmur.sidecar.cli.aggregate.ReportCommand;
import io.murmur.sidecar.cli.authority.DelegateCommand;
import io.murmur.sidecar.cli.authority.RequestCommand;
import io.murmur.sidecar.cli.authority.RevocationsCommand;
import io.murmur.sidecar.cli.authority.RevokeCommand;
import io.murmur.sidecar.cli.base.ApiCommand;
import io.murmur.sidecar.cli.base.CommandGroup;
import io.murmur.sidecar.cli.base.Failure;
import io.murmur.sidecar.cli.base.InputFile;
import io.murmur.sidecar.cli.base.Output;
import io.murmur.sidecar.cli.base.OutputException;
import io.murmur.sidecar.cli.base.SlimImage;
import io.murmur.sidecar.cli.base.StandardOutput;
import io.murmur.sidecar.cli.call.CallCommand;
import io.murmur.sidecar.cli.demo.DemoCommand;
import io.murmur.sidecar.cli.demo.DevCommand;
import io.murmur.sidecar.cli.enrol.InviteCommand;
import io.murmur.sidecar.cli.event.EventCommand;
import io.murmur.sidecar.cli.event.QueryCommand;
import io.murmur.sidecar.cli.kv.BatchCommand;
import io.murmur.sidecar.cli.kv.ConvergenceCommand;
import io.murmur.sidecar.cli.kv.DeleteCommand;
import io.murmur.sidecar.cli.kv.ExportCommand;
import io.murmur.sidecar.cli.kv.GetCommand;
import io.murmur.sidecar.cli.kv.ImportCommand;
import io.murmur.sidecar.cli.kv.ListCommand;
import io.murmur.sidecar.cli.kv.ProofCommand;
import io.murmur.sidecar.cli.kv.PutCommand;
import io.murmur.sidecar.cli.kv.WatchCommand;
import io.murmur.sidecar.cli.ledger.LedgerCommand;
import io.murmur.sidecar.cli.ledger.LockCommand;
import io.murmur.sidecar.cli.merging.CounterCommand;
import io.murmur.sidecar.cli.merging.ExtremeCommand;
import io.murmur.sidecar.cli.merging.MapCommand;
import io.murmur.sidecar.cli.merging.SetCommand;
import io.murmur.sidecar.cli.service.ChooseCommand;
import io.murmur.sidecar.cli.service.ServiceCommand;
import io.murmur.sidecar.cli.service.TagCommand;
import io.murmur.sidecar.cli.setup.InitCommand;
import io.murmur.sidecar.cli.setup.JoinCommand;
import io.murmur.sidecar.cli.swarm.CountCommand;
import io.murmur.sidecar.cli.swarm.ForgetCommand;
import io.murmur.sidecar.cli.swarm.LeaderCommand;
import io.murmur.sidecar.cli.swarm.MembersCommand;
import io.murmur.sidecar.cli.swarm.PatternsCommand;
import io.murmur.sidecar.cli.swarm.TreeCommand;
import io.murmur.sidecar.cli.team.JobsCommand;
import io.murmur.sidecar.cli.trace.TraceCommand;
import io.murmur.sidecar.cli.voting.AttestationCommand;
import io.murmur.sidecar.cli.voting.CancelCommand;
import io.murmur.sidecar.cli.voting.CensusCommand;
import io.murmur.sidecar.cli.voting.DecisionsCommand;
import io.murmur.sidecar.cli.voting.EvidenceCommand;
import io.murmur.sidecar.cli.voting.FoundCommand;
import io.murmur.sidecar.cli.voting.ProposeCommand;
import io.murmur.sidecar.cli.voting.QuestionsCommand;
import io.murmur.sidecar.cli.voting.VerifyCommand;
import io.murmur.sidecar.cli.voting.VoteCommand;
import io.murmur.sidecar.cli.voting.VotersCommand;
import io.murmur.sidecar.trust.authority.SwarmFileException;
import io.murmur.telemetry.vocabulary.Build;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Help;
import picocli.CommandLine.IVersionProvider;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.ScopeType;
import picocli.CommandLine.Spec;
import picocli.CommandLine.UnmatchedArgumentException;

/** The root command. To add a command, list it in {@link #COMMANDS}. */
@Command(
        name = "murmur",
        description = Murmur.HEADLINE,
        descriptionHeading = "%n",
        parameterListHeading = "%nArguments:%n",
        optionListHeading = "%nOptions:%n",
        commandListHeading = "%nCommands:%n",
        mixinStandardHelpOptions = true,
        scope = ScopeType.INHERIT,
        versionProvider = Murmur.Version.class,
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {
            "0:success",
            "1:the result is negative, or the agent rejected the request",
            "2:invalid arguments or configuration",
            "3:the agent is unreachable, the ledger has no quorum, or the outcome is unknown",
            "4:the output could not be written",
            "5:a call ran and failed",
            "6:a call has no response, and may have run"
        })
public final class Murmur implements Runnable {
    /** The help and the READMEs start with this. */
    static final String HEADLINE =
            "Murmur is a sidecar for swarms of software agents: they gossip in a tree, prove what they share and decide together, with no central server.";

    /** In the order of the help and the manual: what a small swarm needs comes first. */
    private static final List<Class<?>> COMMANDS = List.of(
            InitCommand.class,
            InviteCommand.class,
            JoinCommand.class,
            MembersCommand.class,
            CountCommand.class,
            DoctorCommand.class,
            HealthCommand.class,
            VersionCommand.class,
            DemoCommand.class,
            DevCommand.class,
            AgentCommand.class,
            GetCommand.class,
            PutCommand.class,
            DeleteCommand.class,
            BatchCommand.class,
            ListCommand.class,
            WatchCommand.class,
            LockCommand.class,
            LedgerCommand.class,
            CallCommand.class,
            QueryCommand.class,
            EventCommand.class,
            JobsCommand.class,
            TagCommand.class,
            ServiceCommand.class,
            ChooseCommand.class,
            CounterCommand.class,
            SetCommand.class,
            MapCommand.class,
            ExtremeCommand.Max.class,
            ExtremeCommand.Min.class,
            ReportCommand.class,
            AggregateCommand.class,
            ExportCommand.class,
            ImportCommand.class,
            CapacityCommand.class,
            ReloadCommand.class,
            ForgetCommand.class,
            DiscardedCommand.class,
            TraceCommand.class,
            CompletionCommand.class,
            RevokeCommand.class,
            ExpelCommand.class,
            KeysCommand.class,
            TokenCommand.class,
            CaCommand.class,
            DelegateCommand.class,
            RequestCommand.class,
            ProposeCommand.class,
            VoteCommand.class,
            CancelCommand.class,
            QuestionsCommand.class,
            DecisionsCommand.class,
            VotersCommand.class,
            FoundCommand.class,
            CensusCommand.class,
            AttestationCommand.class,
            ProofCommand.class,
            EvidenceCommand.class,
            VerifyCommand.class,
            RevocationsCommand.class,
            TreeCommand.class,
            LeaderCommand.class,
            ConvergenceCommand.class,
            PatternsCommand.class);

    @Spec
    private CommandSpec spec = CommandSpec.create();

    private Murmur() {}

    /** Returns the root command with all subcommands. */
    static CommandLine withAllCommands() {
        CommandLine line = new CommandLine(new Murmur());
        COMMANDS.forEach(command -> line.addSubcommand(name(command), command));
        return line;
    }

    /**
     * Returns the root command with only the subcommand that the arguments name, or with all if they name none.
     * Building the model of every command takes longer than running one.
     */
    private static CommandLine commandLineFor(String... arguments) {
        for (Class<?> command : COMMANDS) {
            if (arguments.length > 0 && name(command).equals(arguments[0])) {
                return new CommandLine(new Murmur()).addSubcommand(arguments[0], command);
            }
        }
        return withAllCommands();
    }

    /** Derives a command's name from its class name, which is faster than reading its annotations. */
    static String name(Class<?> command) {
        return command.getSimpleName().replace("Command", "").toLowerCase(Locale.ROOT);
    }

    /** Runs this process's command line and returns the exit code. */
    public static int run(String... arguments) {
        Output err = Output.to(new PrintWriter(System.err, true, StandardCharsets.UTF_8));
        Optional<String> undecoded = ProcessText.decodingError(arguments, System.getenv());
        if (undecoded.isPresent()) {
            return failed(err, Failure.misuse(undecoded.get()));
        }
        return run(Output.standard(), err, true, arguments);
    }

    /** Runs a command line with the given output streams and returns the exit code. */
    public static int run(PrintWriter out, PrintWriter err, String... arguments) {
        return run(out instanceof Output output ? output : Output.to(out), Output.to(err), false, arguments);
    }

    private static int run(Output out, Output err, boolean ownsProcess, String[] arguments) {
        try {
            if (arguments.length > 0 && arguments[0].equals("sim")) {
                SlimImage.refuse("simulator");
            }
            Integer code = new FastPath(out, err).run(arguments);
            return code != null ? code : parseAndRun(out, err, ownsProcess, arguments);
        } catch (Failure failure) {
            return failed(err, failure);
        } catch (BlsUnavailableException e) {
            return failed(err, Failure.misuse(String.valueOf(e.getMessage())));
        } catch (OutputException e) {
            return unwritable(err, e);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return Failure.NEGATIVE;
        }
    }

    private static int parseAndRun(Output out, Output err, boolean ownsProcess, String[] arguments) {
        CommandLine line = IntegerConverters.register(
                        new LeadingArguments(arguments).register(commandLineFor(arguments)))
                .registerConverter(Path.class, InputFile::path)
                .setOut(out)
                .setErr(err)
                .setColorScheme(Help.defaultColorScheme(Help.Ansi.OFF)) // Output would escape the colour codes
                .setExpandAtFiles(false)
                .setCaseInsensitiveEnumValuesAllowed(true)
                .setParameterExceptionHandler((error, _) -> misused(err, error))
                .setExecutionStrategy(parsed -> {
                    if (ownsProcess && isWatch(parsed)) {
                        StandardOutput.exitWhenReaderIsGone();
                    }
                    if (ownsProcess && List.of(arguments).contains("--trace")) {
                        Runtime.getRuntime()
                                .addShutdownHook(new Thread(
                                        () -> apiCommands(parsed).forEach(command -> command.nameTrace(err))));
                    }
                    try {
                        return PipedOutput.run(parsed, () -> new CommandLine.RunLast().execute(parsed), out, err);
                    } catch (Failure failure) {
                        return failed(err, failure);
                    } catch (OutputException e) { // from --help or --version
                        return unwritable(err, e);
                    }
                })
                .setExecutionExceptionHandler((exception, _, _) -> switch (exception) {
                    case Failure failure -> failed(err, failure);
                    case BlsUnavailableException e -> failed(err, Failure.misuse(String.valueOf(e.getMessage())));
                    case SwarmFileException e -> failed(err, Failure.misuse(String.valueOf(e.getMessage())));
                    case JsonException e ->
                        failed(err, Failure.negative("the response is not from a Murmur agent: " + e.getMessage()));
                    case OutputException e -> unwritable(err, e);
                    default -> throw exception;
                });
        int code = line.execute(arguments);
        apiCommands(line.getParseResult()).forEach(command -> command.printTrace(err, out.isInsideLine()));
        return code;
    }

    private static List<ApiCommand> apiCommands(@Nullable ParseResult root) {
        List<ApiCommand> commands = new ArrayList<>();
        for (ParseResult parsed = root; parsed != null; parsed = parsed.subcommand()) {
            if (parsed.commandSpec().userObject() instanceof ApiCommand command) {
                commands.add(command);
            }
        }
        return commands;
    }

    private static boolean isWatch(ParseResult parsed) {
        return parsed.hasSubcommand()
                ? isWatch(parsed.subcommand())
                : parsed.commandSpec().name().equals("watch") || parsed.hasMatchedOption("--watch");
    }

    private static int failed(Output err, Failure failure) {
        err.print("murmur: ");
        failure.lines().forEach(err::println);
        return failure.code();
    }

    /** The help would push the error off the screen, so only a command that lacks its subcommand prints it. */
    private static int misused(Output err, ParameterException error) {
        CommandLine command = error.getCommandLine();
        int code = failed(err, Failure.misuse(String.valueOf(error.getMessage())));
        if (UnmatchedArgumentException.printSuggestions(error, err)) {
            return code;
        }
        if (command.getCommand() instanceof Murmur || command.getCommand() instanceof CommandGroup) {
            command.usage(err, command.getColorScheme());
        } else {
            err.println("Run `" + command.getCommandSpec().qualifiedName() + " --help` for usage.");
        }
        return code;
    }

    private static int unwritable(Output err, OutputException e) {
        if (!e.isBrokenPipe()) {
            err.println("murmur: cannot write the output: " + e.getMessage());
        }
        return Failure.UNWRITABLE;
    }

    @Override
    public void run() {
        throw new ParameterException(spec.commandLine(), "Missing command.");
    }

    /** Reports the version of this build. */
    static final class Version implements IVersionProvider {
        @Override
        public String[] getVersion() {
            return new String[] {"murmur " + Build.VERSION};
        }
    }
}
