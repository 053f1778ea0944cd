package io.murmur.sidecar.http;

import io.murmur.protocol.manual.Page;
import io.murmur.sidecar.testing.TestSwarm;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** The manual's pages about the API are made from its table of routes, which is bound to an agent. */
class HttpApiPageTest {
    private static List<Route> routes = List.of();

    @BeforeAll
    static void readTheTable() {
        try (TestSwarm swarm = new TestSwarm()) {
            routes = swarm.start().routes();
        }
    }

    @Test
    void thePageHasEveryRequestAnswerEventAndProblem() throws IOException {
        HttpApiPage made = new HttpApiPage(routes);
        Page page = Page.of("docs/reference/http-api.md");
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
