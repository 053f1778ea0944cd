package io.murmur.sidecar.cli.service;

import io.murmur.config.HostPort;
import io.murmur.config.Tags;
import io.murmur.sidecar.api.http.Json;
import io.murmur.sidecar.cli.base.ApiCommand;
import io.murmur.sidecar.cli.base.Client;
import io.murmur.sidecar.cli.base.Display;
import io.murmur.sidecar.cli.base.EventStream;
import io.murmur.sidecar.cli.base.Failure;
import io.murmur.sidecar.cli.base.GatherOptions;
import io.murmur.sidecar.cli.base.MissingOption;
import io.murmur.sidecar.cli.base.Paging;
import io.murmur.sidecar.cli.base.Table;
import io.murmur.sidecar.cli.base.TagText;
import io.murmur.sidecar.feature.service.ServiceDocuments.CheckDocument;
import io.murmur.sidecar.feature.service.ServiceDocuments.InstanceDocument;
import io.murmur.sidecar.feature.service.ServiceDocuments.InstancesDocument;
import io.murmur.sidecar.feature.service.ServiceDocuments.RegistrationDocument;
import io.murmur.sidecar.feature.service.ServiceDocuments.ServiceDocument;
import io.murmur.sidecar.feature.service.ServiceDocuments.ServicesDocument;
import java.io.IOException;
import java.io.PrintWriter;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Lists the swarm's services. Its subcommands register, find and watch them. */
@Command(
        name = "service",
        description = {"Register, find and watch services.", "Without a command, lists the services in the swarm."},
        subcommands = {
            ServiceCommand.Register.class,
            ServiceCommand.Deregister.class,
            ServiceCommand.Beat.class,
            ServiceCommand.ListAll.class,
            ServiceCommand.Find.class,
            ServiceCommand.Watch.class
        })
public final class ServiceCommand extends ApiCommand {
    @Override
    public Integer call() {
        return list(this, new GatherOptions(), "");
    }

    private static int list(ApiCommand command, GatherOptions gather, String parameters) {
        String response = gather.get(command.client(), "/v1/services" + parameters);
        command.warnIfPartial(command.show(response, ServicesDocument.class, ServiceCommand::printServices)
                .coverage());
        return 0;
    }

    private static void printServices(ServicesDocument services, PrintWriter out) {
        Table table = new Table("SERVICE", "HEALTHY");
        for (ServiceDocument service : services.services()) {
            table.row(service.name(), service.healthy() + " of " + service.instances());
        }
        table.print(out);
        if (services.next() != null) {
            out.println("more: murmur service list --after " + services.next());
        }
    }

    private static void printInstances(InstancesDocument service, PrintWriter out) {
        Table table = new Table("PLACE", "AGENT", "ZONE", "ID", "HEALTH", "TAGS");
        for (InstanceDocument instance : service.instances()) {
            table.row(
                    instance.address().isEmpty() ? "relayed" : endpoint(instance),
                    Display.line(instance.agentName()),
                    Display.line(instance.zone()),
                    instance.id(),
                    instance.healthy() ? "good" : Display.line(String.valueOf(instance.reason())),
                    TagText.of(instance.tags()));
        }
        table.print(out);
        if (service.next() != null) {
            out.println("more: --after " + service.next());
        }
    }

    private static String endpoint(InstanceDocument instance) {
        return instance.port() == 0 ? instance.address() : new HostPort(instance.address(), instance.port()).toString();
    }

    /** The arguments that identify one of this agent's service instances. */
    static final class InstanceOptions {
        @Parameters(paramLabel = "NAME", description = "The service's name: lower-case letters, digits and dashes.")
        private String name = "";

        @Option(
                names = "--id",
                paramLabel = "ID",
                description = "The instance's id, if this agent has several of the service (default: NAME).")
        private @Nullable String id;

        String path(String suffix) {
            return "/v1/services/" + Client.escaped(name) + suffix + (id == null ? "" : "?id=" + Client.escaped(id));
        }
    }

    /** The arguments that select a service's instances across the swarm. */
    static final class SearchOptions {
        @Parameters(paramLabel = "NAME", description = "The service's name.")
        private String name = "";

        @Option(
                names = "--where",
                paramLabel = "TAG",
                description =
                        "Only instances whose tags, or whose agent's tags, match, such as role=worker or role!=worker. Repeat to require several.")
        private List<String> where = new ArrayList<>();

        @Option(names = "--all", description = "Include unhealthy instances.")
        private boolean all;

        @Option(names = "--shuffle", description = "Show equally near instances in random order.")
        private boolean shuffle;

        @Option(names = "--most", paramLabel = "N", description = "Show at most N instances (default: 100).")
        private int most = 100;

        String path(String suffix) {
            return "/v1/services/" + Client.escaped(name) + suffix + "?most=" + most + (all ? "&health=any" : "")
                    + (shuffle ? "&order=shuffled" : "") + Client.repeated("where", where);
        }
    }

    @Command(
            name = "register",
            description = {
                "Register a service instance with this agent, or update it.",
                "Waits for the first health check, and exits with 1 if the instance is unhealthy."
            },
            footerHeading = "%nExamples:%n",
            footer = {
                "  murmur service register web --port 8080 --check http://127.0.0.1:8080/health",
                "  murmur service register worker --port 9000 --ttl 30s --tag version=2"
            })
    static final class Register extends ApiCommand {
        private static final String TCP = "tcp://";
        private static final String REPLACED = "Murmur-Replaced";
        private static final String LOOPBACK_URL = "\\w+://(127\\.|localhost|\\[::1]).*";

        @Mixin
        private InstanceOptions service = new InstanceOptions();

        @Option(
                names = "--port",
                paramLabel = "PORT",
                required = true,
                description = "The port that the service listens on.")
        private int port;

        @Option(names = "--address", paramLabel = "IP", description = "The service's address (default: the agent's).")
        private @Nullable String address;

        @Option(
                names = "--tag",
                paramLabel = "NAME=VALUE",
                description = "A tag for the instance; commas make a list. Repeatable.")
        private List<String> tags = new ArrayList<>();

        @Option(
                names = "--check",
                paramLabel = "URL",
                description = "The health check: http://HOST:PORT/PATH, https://HOST:PORT/PATH or tcp://HOST:PORT.")
        private @Nullable String check;

        @Option(
                names = "--ttl",
                paramLabel = "TIME",
                description =
                        "Require heartbeats: the instance is healthy for this long after each `murmur service beat`, such as 30s.")
        private @Nullable String ttl;

        @Option(
                names = "--every",
                paramLabel = "TIME",
                description = "The interval between health checks (default: 10s).")
        private @Nullable String every;

        @Option(names = "--within", paramLabel = "TIME", description = "The timeout of a health check (default: 2s).")
        private @Nullable String within;

        @Override
        public Integer call() {
            if (check == null && (every != null || within != null)) {
                throw Failure.misuse("--every and --within need a --check");
            }
            String path = "/v1/services/" + Client.escaped(service.name);
            Map<String, String> headers = new HashMap<>(Map.of(REPLACED, ""));
            byte[] response = client().exchange("PUT", path, Json.bytes(registration()), Duration.ZERO, headers);
            InstanceDocument instance =
                    show(new String(response, StandardCharsets.UTF_8), InstanceDocument.class, this::print);
            if (!"".equals(headers.get(REPLACED))) {
                warn("this replaced the instance at " + headers.get(REPLACED) + "; to keep both, give each an --id");
            }
            if (instance.healthy() && check != null && check.matches(LOOPBACK_URL) && refusesHere(instance)) {
                warn("the check passes on loopback, but lookups give " + endpoint(instance)
                        + ", which refuses connections; let the server listen there, or set --address");
            }
            return instance.healthy() ? 0 : Failure.NEGATIVE;
        }

        /** Tries only this machine's addresses: a firewall could be what refuses another. */
        private static boolean refusesHere(InstanceDocument instance) {
            try (Socket socket = new Socket()) {
                InetAddress host = InetAddress.ofLiteral(instance.address());
                if (host.isLoopbackAddress() || NetworkInterface.getByInetAddress(host) != null) {
                    socket.connect(new InetSocketAddress(host, instance.port()), 1_000);
                }
                return false;
            } catch (IOException e) {
                return e instanceof ConnectException;
            }
        }

        private void print(InstanceDocument instance, PrintWriter out) {
            out.println(service.name + " at " + endpoint(instance) + " is registered"
                    + (instance.healthy() ? "" : ", but not healthy: " + instance.reason()));
        }

        private RegistrationDocument registration() {
            String tcp = check != null && check.startsWith(TCP) ? check.substring(TCP.length()) : null;
            CheckDocument healthCheck = check == null && ttl == null
                    ? null
                    : new CheckDocument(tcp == null ? check : null, tcp, ttl, every, within);
            try {
                Map<String, String> parsed = Tags.parse(Tags.join(tags)).values();
                return new RegistrationDocument(port, service.id, address, parsed, healthCheck);
            } catch (IllegalArgumentException e) {
                throw Failure.misuse(String.valueOf(e.getMessage()));
            }
        }
    }

    @Command(name = "deregister", description = "Remove a service instance from this agent.")
    static final class Deregister extends ApiCommand {
        @Mixin
        private InstanceOptions service = new InstanceOptions();

        @Mixin
        private MissingOption missing = new MissingOption();

        @Override
        public Integer call() {
            return missing.run(this, () -> client().delete(service.path(""), Map.of()));
        }
    }

    @Command(name = "beat", description = "Send a heartbeat for an instance that was registered with --ttl.")
    static final class Beat extends ApiCommand {
        @Mixin
        private InstanceOptions service = new InstanceOptions();

        @Override
        public Integer call() {
            client().post(service.path("/beat"), new byte[0]);
            return 0;
        }
    }

    @Command(
            name = "list",
            description = "List the services in the swarm, and how many of their instances are healthy.")
    static final class ListAll extends ApiCommand {
        @Mixin
        private GatherOptions gather = new GatherOptions();

        @Mixin
        private Paging page = new Paging();

        @Override
        public Integer call() {
            return list(this, gather, page.parameters());
        }
    }

    @Command(
            name = "find",
            description = {"List the healthy instances of a service, nearest first.", "Exits with 1 if there are none."
            },
            footerHeading = "%nExamples:%n",
            footer = {"  murmur service find web", "  murmur service find web --where version=2 --most 1 --json"})
    static final class Find extends ApiCommand {
        @Mixin
        private SearchOptions search = new SearchOptions();

        @Mixin
        private GatherOptions gather = new GatherOptions();

        @Mixin
        private Paging page = new Paging();

        @Override
        public Integer call() {
            String response = gather.get(client(), search.path("") + page.parameters());
            InstancesDocument found = Json.read(response, InstancesDocument.class);
            warnIfPartial(found.coverage());
            boolean none = found.instances().isEmpty() && found.next() == null;
            if (none && !json()) {
                throw Failure.negative("no healthy instance found; `murmur service` lists all services");
            }
            show(response, InstancesDocument.class, (instances, out) -> {
                printInstances(instances, out);
                boolean tree = found.coverage() != null && found.coverage().groups() > 1;
                if (tree
                        && found.next() == null
                        && found.total() != null
                        && found.total() > found.instances().size()) {
                    out.println(found.instances().size() + " of " + found.total() + " instances");
                }
            });
            return none ? Failure.NEGATIVE : 0;
        }
    }

    @Command(
            name = "watch",
            description = "List the instances of a service, and again after each change, until interrupted.")
    static final class Watch extends ApiCommand {
        @Mixin
        private SearchOptions search = new SearchOptions();

        @Option(names = "--count", paramLabel = "N", description = "Exit after N lists.")
        private long count = Long.MAX_VALUE;

        @Override
        public Integer call() throws IOException {
            EventStream.follow(client().stream(search.path("/watch"), ""), count, (_, data) -> {
                InstancesDocument found = show(data, InstancesDocument.class, (instances, out) -> {
                    printInstances(instances, out);
                    out.println();
                });
                warnIfPartial(found.coverage());
                return true;
            });
            return 0;
        }
    }
}
