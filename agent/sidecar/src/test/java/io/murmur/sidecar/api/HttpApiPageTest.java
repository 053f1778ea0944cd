package io.murmur.sidecar.api;

import io.murmur.config.Sockets;
import io.murmur.protocol.manual.Page;
import io.murmur.sidecar.node.Node;
import io.murmur.sidecar.node.Party;
import io.murmur.sidecar.operation.ConfigSource;
import io.murmur.sidecar.operation.KeyEntries;
import io.murmur.sidecar.operation.Operations;
import io.murmur.sidecar.service.Catalogue;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** The manual's pages about the API are made from its table of routes, which is bound to an agent. */
class HttpApiPageTest {
    private static List<Route> routes = List.of();

    @BeforeAll
    static void readTheTable() throws Exception {
        try (Party party = new Party(Sockets.NIO)) {
            Node node = party.join();
            ConfigSource source = ConfigSource.of(node.config(), party.keyring());
            Operations operations =
                    Operations.of(node, party.keyring(), source, new KeyEntries(), new Catalogue(), config -> {});
            routes = new Routes(node, new Feed(1, 1, 1), operations, "test")
                    .table(null)
                    .routes();
        }
    }

    @Test
    void thePageHasEveryRequestAnswerEventAndProblem() throws IOException {
        HttpApiPage made = new HttpApiPage(routes);
        Page page = Page.of("docs/http-api.md");
        page.mustHold("the requests", made.requests());
        page.mustHold("the parameters", made.parameters());
        page.mustHold("the documents", made.documents());
        page.mustHold("the events", made.events());
        page.mustHold("the problems", made.problems());
    }

    @Test
    void theDescriptionForProgramsIsCurrent() throws IOException {
        Page.of("docs/openapi.yaml").mustBe(OpenApi.text(routes));
    }
}
