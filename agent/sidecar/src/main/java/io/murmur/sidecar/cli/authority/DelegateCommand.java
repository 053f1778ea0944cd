package io.murmur.sidecar.cli.authority;

import io.murmur.config.text.Formats;
import io.murmur.sidecar.cli.base.ApiCommand;
import io.murmur.sidecar.cli.base.Display;
import io.murmur.sidecar.cli.base.Failure;
import io.murmur.sidecar.cli.base.StepTimeout;
import io.murmur.sidecar.cli.base.Table;
import io.murmur.sidecar.cli.enrol.Admissions;
import io.murmur.sidecar.cli.enrol.Enrolments;
import io.murmur.sidecar.feature.enrol.IssuerDocuments.IssuerDocument;
import io.murmur.sidecar.feature.enrol.IssuerDocuments.IssuersDocument;
import io.murmur.sidecar.trust.authority.Authority;
import io.murmur.sidecar.trust.authority.DelegationFile;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "delegate",
        description = {
            "Make running agents issuers, or renew all live issuers, through any one agent.",
            "Each agent saves its delegation, and needs no restart."
        },
        footerHeading = "%nExamples:%n",
        footer = {
            "  murmur delegate --member ada --key authority.key",
            "  murmur delegate --key authority.key",
            "  murmur delegate ada.delegation",
            "  murmur delegate --list"
        })
public final class DelegateCommand extends ApiCommand {
    @Parameters(paramLabel = "FILE", arity = "0..*", description = "The output of `murmur ca delegate`.")
    private List<Path> files = new ArrayList<>();

    @Option(
            names = "--member",
            paramLabel = "MEMBER",
            description = "Make the member with this name or id, or self, an issuer. Repeatable.")
    private List<String> members = new ArrayList<>();

    @Option(
            names = "--key",
            paramLabel = "FILE",
            description = "The authority's secret key, which is not sent (default: ./" + SigningCommand.KEY_FILE + ").")
    private Path key = Path.of(SigningCommand.KEY_FILE);

    @Mixin
    private DelegationOptions options = new DelegationOptions();

    @Option(
            names = "--wait",
            paramLabel = "DURATION",
            description = "How long to wait until the issuers confirm; 0s does not (default: ${DEFAULT-VALUE}).")
    private String wait = "30s";

    @Option(names = "--list", description = "Only list the issuers. Needs no key.")
    private boolean list;

    @Option(names = "--retire", paramLabel = "ISSUER", description = "Retire another issuer for good. Its agents stay.")
    private @Nullable String retired;

    @Override
    public Integer call() throws IOException, InterruptedException {
        if ((list && retired != null) || ((list || retired != null) && !(files.isEmpty() && members.isEmpty()))) {
            throw Failure.misuse("--retire or --list cannot be combined with another action");
        }
        if (!list) {
            options.validate();
            Duration timeout = StepTimeout.parse(wait, "--wait must be a duration, such as 30s");
            if (retired == null) {
                Delegations.publish(client(), prepare(), timeout);
            } else {
                retire(retired, timeout);
            }
        }
        show(client().get("/v1/issuers"), IssuersDocument.class, DelegateCommand::print);
        Enrolments.issuers(client()).relayed().forEach(this::warn);
        return 0;
    }

    private void retire(String issuer, Duration timeout) throws IOException, InterruptedException {
        Authority authority = SigningCommand.authority(key);
        Enrolments.awaitLogs(client(), this::warn);
        Admissions known = Enrolments.read(client(), Enrolments.only(issuer), this::warnIfPartial);
        String id = known.find(issuer, " and `murmur delegate --list`");
        Delegations.publish(client(), List.of(new DelegationFile(known.retire(id, authority), null)), Duration.ZERO);
        Supplier<Stream<String>> unaware = () -> Enrolments.read(client(), Enrolments.only(id), _ -> {})
                .unawareOf(id)
                .filter(IssuerDocument::live)
                .map(IssuerDocument::id);
        Delegations.await(timeout, "the retirement, which stays published", unaware);
    }

    /** Prepares all first, so that a mistyped name leaves nothing half done. */
    private List<DelegationFile> prepare() throws IOException {
        List<DelegationFile> all = new ArrayList<>();
        for (Path file : files) {
            all.add(DelegationFile.read(file));
        }
        if (members.isEmpty() && !files.isEmpty()) {
            return all;
        }
        Authority authority = SigningCommand.authority(key);
        Delegations delegations = new Delegations(client(), authority, List.of(authority.publicKey()), options);
        Set<Long> ids = new LinkedHashSet<>();
        for (String member : members) {
            ids.add(Members.id(client(), member));
        }
        for (long id : ids) {
            all.add(delegations.sign(id));
        }
        if (members.isEmpty()) {
            all.addAll(delegations.renewAll(this::warn));
        }
        if (all.isEmpty()) {
            throw Failure.negative("no live issuer has a valid delegation: name one with --member");
        }
        return all;
    }

    private static void print(IssuersDocument listed, PrintWriter out) {
        Table table = new Table("ISSUER", "ID", "ADDRESS", "LIVE", "PRINCIPAL", "UNTIL");
        for (IssuerDocument issuer : listed.issuers()) {
            String name = issuer.name();
            table.row(
                    name == null ? "-" : Display.line(name),
                    issuer.id(),
                    issuer.address(),
                    issuer.live() ? "yes" : "no",
                    Display.line(issuer.principal()),
                    Formats.time(issuer.untilMillis()));
        }
        table.print(out);
    }
}
